import Foundation
import KeyValue
import Vocabulary

@testable import Cluster

/// Data as each kind of service writes it.
extension ServiceKind {
  var sampleEntry: Entry {
    switch self {
    case .keyValue: .clientCommand(Batch([StoreCommand.put("k", [1]).bytes]).bytes)
    // 0xC1 tags a typed service's batch of commands.
    case .typed: .clientCommand([0xC1] + Batch([Array(#"{"clear":{}}"#.utf8)]).bytes)
    case .byteLevel: .clientCommand([1, 2, 3])
    }
  }

  var sampleSnapshot: Snapshot {
    let sessions = Array(Replica<RedisStore>().serialized.dropLast(RedisStore().serialized.count))
    let state: [UInt8] =
      switch self {
      case .keyValue: RedisStore().serialized
      case .typed: Array("RaftApp1…".utf8)
      case .byteLevel: Array("other".utf8)
      }
    let metadata = SnapshotMetadata(last: LogPosition(term: 1, index: 5), configuration: Configuration(voters: [1]))
    return Snapshot(metadata, data: sessions + state)
  }

  /// The kinds that may have written the samples.
  var compatibleKinds: Set<ServiceKind> { self == .keyValue ? [.keyValue, .byteLevel] : [self] }
}

extension Entry {
  /// The entry that a leader of term 1 appends for a client's command.
  static func clientCommand(_ command: [UInt8]) -> Entry {
    let request = Request(number: 1, .command(command, in: 1))
    return Entry(term: 1, .command(LogCommand(request, at: .zero, limits: SessionLimits()).bytes))
  }
}

extension TestCluster {
  /// The files of S1 as an older release wrote them, without the file `service` that records the kind of service.
  func filesOfOlderRelease(_ entries: [Entry], after snapshot: Snapshot? = nil) throws -> [String: [UInt8]] {
    var record = FolderRecord(for: try configuration(1))
    record.identity.isEstablished = true
    var files = [FolderRecord.file: record.bytes]
    try CourseJournal.write(of: PersistentState(term: 1, snapshot: snapshot, entries: entries))?.apply(to: &files)
    return files
  }

  func files(of id: ServerID) throws -> [String: [UInt8]] {
    try Self.contents(of: folder(of: id)).mapValues(Array.init)
  }
}
