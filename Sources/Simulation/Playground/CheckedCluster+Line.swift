import Checkers
import Simulator
import Vocabulary

extension CheckedCluster {
  /// Describes a server in one line: its role, its term, and the terms of its entries, with `|` after the commit index.
  ///
  /// If there are several Raft groups, the group's name and the server's details take the place of the entries.
  public func line(of id: ServerID) -> String {
    guard let view = status(id) else { return "  \(id) down" }
    let role =
      switch view.role {
      case .leader: "leader    "
      case .candidate: "candidate "
      case .follower: "follower  "
      }
    if groups.count > 1, let group = group(of: id) {
      let details = simulation.details(of: id).map { "\($0.label) \($0.text)" }.joined(separator: "; ")
      return "  \(id) \(role) term \(view.term)  \(group.name)\(details.isEmpty ? "" : ": ")\(details)"
    }
    var log = view.commitIndex == .zero ? "|" : " "
    for (offset, entry) in self.log(id).enumerated() {
      log += offset < view.base.index.intValue || entry.term == .zero ? "·" : "\(entry.term)"
      log += offset + 1 == view.commitIndex.intValue ? "|" : " "
    }
    while log.utf8.last == UInt8(ascii: " ") { log.removeLast() }
    return "  \(id) \(wording.names.map { $0.server + " " } ?? role) \(wording.termName) \(view.term)  \(log)"
  }
}
