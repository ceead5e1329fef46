import Foundation
import KeyValue
import Vocabulary

@testable import Cluster

/// Data as each kind of service writes it.
extension ServiceKind {
  var sampleEntry: Entry {
    switch self {
    case .keyValue: .logging(Batch([StoreCommand.put("k", [1]).bytes]).bytes)
    case .typed: .logging([0xC1] + Batch([Array(#"{"clear":{}}"#.utf8)]).bytes)
    case .byteLevel: .logging([1, 2, 3])
    }
  }

  var sampleSnapshot: Snapshot {
    let sessions = Array(Replica<RedisStore>().serialized.dropLast(RedisStore().serialized.count))
    let state = self == .keyValue ? RedisStore().serialized : Array((self == .typed ? "RaftApp1…" : "other").utf8)
    let metadata = SnapshotMetadata(last: LogPosition(term: 1, index: 5), configuration: Configuration(voters: [1]))
    return Snapshot(metadata, data: sessions + state)
  }

  /// The kinds that may have written the samples.
  var inferred: Set<ServiceKind> { self == .keyValue ? [.keyValue, .byteLevel] : [self] }
}

extension Entry {
  static func logging(_ command: [UInt8]) -> Entry {
    let request = Request(number: 1, .command(command, in: 1))
    return Entry(term: 1, .command(LogCommand(request, at: .zero, limits: SessionLimits()).bytes))
  }
}

extension TestCluster {
  /// The files of S1 as a release without the file `service` wrote them.
  func oldFiles(_ entries: [Entry], after snapshot: Snapshot? = nil) throws -> [String: [UInt8]] {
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
