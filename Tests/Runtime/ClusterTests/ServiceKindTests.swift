import Bytes
import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// A server runs one of three kinds of service: the built-in key-value store, a typed `RaftNode` state machine, or a
/// byte-level one. The file `service` in a data folder records the kind, so that no other kind misreads the data.
@Suite("Kinds of service", .deadline, .serialized, .blocking)
struct ServiceKindTests {
  private let cluster: TestCluster

  init() throws { cluster = try TestCluster.onTestClock(of: 1, startingServers: false) }

  /// Opens the files as a data folder, with `--trust-folder`, so that only the kind of service can be wrong.
  private func open(_ files: [String: [UInt8]], as kind: ServiceKind) throws -> DataFolder {
    var configuration = try cluster.configuration(1)
    configuration.service = kind
    configuration.trustsFolder = true
    return try DataFolder(files, for: configuration)
  }

  // MARK: Folders

  @Test(
    "another kind of service leaves a folder unchanged, with or without the file `service`", arguments: [true, false])
  func folder(hasServiceFile: Bool) throws {
    try cluster.start(1)
    if !hasServiceFile { #expect(try cluster.reply(from: 1, to: "SET k v") == "+OK") }
    cluster.kill(1)
    if !hasServiceFile { try FileManager.default.removeItem(at: cluster.folder(of: 1).appending(path: "service")) }
    let filesBefore = try cluster.files(of: 1)

    let failure = #expect(throws: ClusterFailure.self) {
      try cluster.start(1) {
        $0.service = .typed
        $0.trustsFolder = true
      }
    }
    #expect(failure?.description.contains("RaftNode service, but the folder belongs to the built-in") == true)
    #expect(throws: DiskFailure.self) { try open(filesBefore, as: .byteLevel) }
    #expect(try cluster.files(of: 1) == filesBefore)
    try cluster.start(1)
    #expect(try cluster.files(of: 1)["service"] == ServiceRecord(kind: .keyValue).bytes)
  }

  @Test("the kind of an older folder is inferred from its data", arguments: ServiceKind.allCases, ServiceKind.allCases)
  func inference(writer: ServiceKind, reader: ServiceKind) throws {
    for files in [
      try cluster.filesOfOlderRelease([writer.sampleEntry]),
      try cluster.filesOfOlderRelease([], after: writer.sampleSnapshot),
    ] {
      let expected = writer.compatibleKinds.contains(reader) ? ServiceRecord(kind: writer.compatibleKinds.only) : nil
      #expect((try? open(files, as: reader))?.service == expected)
    }
  }

  @Test("no kind is recorded without conclusive data")
  func inconclusive() throws {
    // No entries, only the tag of a typed batch (0xC1), and entries of two kinds.
    for entries in [[], [.clientCommand([0xC1])], [ServiceKind.typed.sampleEntry, ServiceKind.byteLevel.sampleEntry]] {
      for kind in [ServiceKind.typed, .byteLevel] {
        #expect(try open(cluster.filesOfOlderRelease(entries), as: kind).service.kind == nil)
      }
    }
    // Only a typed service writes entries with this signature.
    let controlEntry = Entry(term: 1, .command(Array("RaftCtl1".utf8)))
    #expect(try open(cluster.filesOfOlderRelease([controlEntry]), as: .typed).service.kind == .typed)
  }

  @Test("format 1 of the file `service` is read, and a damaged or newer file is refused")
  func format() throws {
    let url = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures/service-1")
    var files = try cluster.filesOfOlderRelease([])
    var text = try String(contentsOf: url, encoding: .utf8)
    files["service"] = Array(text.utf8)
    #expect(try open(files, as: .typed).service == ServiceRecord(kind: .typed, isRestored: true))
    for (old, new, reason) in [("typed", "type", "is damaged"), ("1", "2", "newer release")] {
      text.replace(old, with: new)
      files["service"] = Array(text.utf8)
      let failure = #expect(throws: DiskFailure.self) { try open(files, as: .typed) }
      #expect(failure?.description.contains(reason) == true)
    }
  }

  @Test("a RaftNode's errors name its Swift options, and not command-line flags")
  func advice() throws {
    var configuration = try NodeConfiguration(1, of: "test", at: cluster.addresses, redis: nil, folder: "a --join b")
    configuration.service = .typed
    let files = try cluster.filesOfOlderRelease([]).filter { $0.key != "owner" }
    let text = try #require(throws: DiskFailure.self) { try DataFolder(files, for: configuration) }.description
    for name in [configuration.folder, "isJoining", "trustsFolder", "changeMembership"] { #expect(text.contains(name)) }
    #expect(!text.replacing(configuration.folder, with: "").contains("--"))
  }

  // MARK: Peers

  @Test("a server of another kind cannot be added until it is restarted with the right program")
  func joining() throws {
    try cluster.start(1)
    try cluster.start(2) {
      $0.service = .typed
      $0.isJoining = true
    }
    try #require(try cluster.adminCommand(1, "ADD 2").contains("key-value store, but S2 runs a RaftNode service"))
    cluster.kill(2)
    try cluster.startJoining(2)
    try cluster.run(until: { cluster.nodes[1]?.network.connected == [2] }, "S2 to connect")
    #expect(try cluster.adminCommand(1, "ADD 2").hasPrefix("done"))
  }

  @Test("a greeting that does not name its service is rejected with the upgrade step")
  func unnamedService() throws {
    var bytes: [UInt8] = []
    Greeting(cluster: "test", sender: 1, receiver: 2, address: "", incarnation: 1).encode(into: &bytes)
    // Replace the last list, whose one watermark stands for the key-value store, with an empty one.
    var reader = ByteReader(bytes.dropLast(4 + 16) + [0, 0, 0, 0])
    #expect(throws: Undecodable("S1 does not name its service; upgrade it to version 6 of RaftLabs first")) {
      try Greeting(from: &reader)
    }
  }
}
