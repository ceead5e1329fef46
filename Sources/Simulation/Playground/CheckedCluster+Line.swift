import Checkers
import Simulator
import Vocabulary

extension CheckedCluster {
  /// Describes a server in one line: its role, its term, and the terms of its entries, with `|` after the commit index.
  public func line(of id: ServerID) -> String {
    guard let view = status(id) else { return "  \(id) down" }
    let role =
      switch view.role {
      case .leader: "leader    "
      case .candidate: "candidate "
      case .follower: "follower  "
      }
    var log = view.commitIndex == .zero ? "|" : " "
    for (place, entry) in self.log(id).enumerated() {
      log += place < view.base.index.intValue || entry.term == .zero ? "·" : "\(entry.term)"
      log += place + 1 == view.commitIndex.intValue ? "|" : " "
    }
    while log.utf8.last == UInt8(ascii: " ") { log.removeLast() }
    return "  \(id) \(wording.names.map { $0.server + " " } ?? role) \(wording.termName) \(view.term)  \(log)"
  }
}
