import Bytes
import Vocabulary

// Format 1 has two files. `owner` contains "S1 of NAME" and, on its last line, the folder number. `others` has the ID
// and folder number of each known peer, one per line. Everything else is inferred from the journals.

extension FolderRecord {
  static let format1Others = "others"

  /// The server, the cluster's name and the known folder numbers in the files of format 1.
  static func format1(
    owner: [UInt8], others: [UInt8]
  ) throws(Undecodable) -> (server: ServerID, cluster: String, folders: [ServerID: UInt64]) {
    let text = String(decoding: owner, as: UTF8.self)
    let pattern = /S([0-9]+) of ((?s).*)\n([0-9]+)\n?/.matchingSemantics(.unicodeScalar)
    guard let match = text.wholeMatch(of: pattern), let server = Int(match.1).flatMap({ ServerID(exactly: $0) }),
      let number = UInt64(match.3)
    else { throw Undecodable("it does not name a server") }
    var folders = [server: number]
    for line in others.split(separator: 0x0A) {
      let numbers = line.split(separator: 0x20).map { UInt64(String(decoding: $0, as: UTF8.self)) }
      guard numbers.count == 2, let id = numbers[0].flatMap({ ServerID(exactly: Int(clamping: $0)) }),
        let number = numbers[1]
      else { throw Undecodable("the accompanying file \"\(format1Others)\" has an invalid line") }
      if id != server { folders[id] = number }
    }
    return (server, String(match.2), folders)
  }

  /// Infers from the journals the options with which they were written.
  ///
  /// - Parameter journals: the state in each existing journal, by group.
  /// - Returns: whether the journals name the founders. If not, the founders come from the startup options.
  mutating func infer(from journals: [GroupID: PersistentState]) -> Bool {
    let states = journals.sorted { $0.key < $1.key }.map(\.value)
    groups = (journals.keys.max() ?? groups - 1) + 1
    identity.isEstablished = states.contains { $0.snapshot != nil || !$0.entries.isEmpty }
    // A snapshot's configuration may be newer than the first one. That is harmless as long as the members know it.
    let first = states.lazy.compactMap { $0.snapshot?.metadata.configuration ?? $0.configurations.first }.first
    let configured = identity.founders
    lesson = states.map { $0.lastFeature(startedWith: configured).lesson }.max() ?? ServerFeature.elections.lesson
    if let first { identity.founders = first.voters }
    return first != nil
  }
}

extension PersistentState {
  fileprivate var configurations: [Configuration] {
    entries.compactMap { if case .configuration(let configuration) = $0.content { configuration } else { nil } }
  }

  /// The last feature that a server needs to understand this state.
  fileprivate func lastFeature(startedWith voters: ServerSet) -> ServerFeature {
    let logged = configurations
    let compacted = snapshot?.metadata.configuration
    if logged.contains(where: { !$0.learners.isEmpty }) || compacted?.learners.isEmpty == false { return .learners }
    if !logged.isEmpty { return .membership }
    if let compacted { return compacted.voters == voters ? .snapshots : .membership }
    return entries.isEmpty ? .elections : .entries
  }
}
