import Availability
import Foundation
import KeyValue
import Persistence
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// In open form, a student designs the journal or the service, and with it the storage format (`OwnFormat`). A data
/// folder then contains sample data that the student's code wrote, and opens only with code that can read it.
@Suite("A student's own storage format", .deadline, .serialized, .blocking)
struct OwnFormatTests {
  private typealias CourseFormatServer = LessonTests.WithStore<AvailableServer>
  /// The adapter prefixes the names of the files with "own-".
  private typealias OwnFormatServer = WithOwnFiles<CourseFormatServer>
  /// The server that writes and reads the samples, with a stub in place of Raft.
  private typealias SampleServer = Durable<ServiceServer<RedisStore, SampleLog>>

  private func makeStoppedCluster<Server>(of type: Server.Type, format: OwnFormat?) throws -> LessonCluster<Server> {
    let cluster = try LessonCluster<Server>(lesson: 7, format: format)
    for command in ["SET a 1", "RAFT SNAPSHOT", "SET b 2"] { #expect(try cluster.reply(to: command).hasSuffix("OK")) }
    cluster.stop()
    return cluster
  }

  private func files(_ configuration: NodeConfiguration) throws -> [String: [UInt8]] {
    try FileManager.default.contentsOfDirectory(atPath: configuration.folder).reduce(into: [:]) {
      $0[$1] = Array(try Data(contentsOf: URL(filePath: "\(configuration.folder)/\($1)")))
    }
  }

  /// Returns why a server does not start even with `--trust-folder`, and checks that it leaves the folder unchanged.
  private func startupError<Server: ProcessServer>(
    _ type: Server.Type, _ format: OwnFormat?, _ configuration: NodeConfiguration
  ) throws -> String {
    let filesBefore = try files(configuration)
    var configuration = configuration
    configuration.ownFormat = format
    configuration.trustsFolder = true
    let failure = #expect(throws: ClusterFailure.self) { try Node<Server>(configuration) { _ in } }
    #expect(try files(configuration) == filesBefore)
    return failure?.description ?? ""
  }

  @Test("the data survives a restart, in files that are separate from the host's")
  func restart() throws {
    let cluster = try makeStoppedCluster(of: OwnFormatServer.self, format: OwnFormat())
    #expect(try files(cluster.configurations[0]).keys.sorted() == ["lock", "own-journal", "owner", "samples"])
    try cluster.restart()
    #expect(try ["GET a", "GET b"].map(cluster.reply) == ["1", "2"])
  }

  @Test("a folder in format 3 opens")
  func fixture() throws {
    let cluster = try LessonCluster<OwnFormatServer>(lesson: 7, format: OwnFormat(), fixture: "format-3")
    #expect(try ["GET a", "GET b"].map(cluster.reply) == ["1", "2"])
  }

  @Test("the course's format and a student's refuse each other's folders", arguments: [true, false])
  func otherKind(hasOwnerFile: Bool) throws {
    let studentCluster = try makeStoppedCluster(of: OwnFormatServer.self, format: OwnFormat())
    let courseCluster = try makeStoppedCluster(of: CourseFormatServer.self, format: nil)
    for configuration in [studentCluster.configurations[0], courseCluster.configurations[0]] where !hasOwnerFile {
      try FileManager.default.removeItem(atPath: "\(configuration.folder)/owner")
    }
    #expect(
      try startupError(CourseFormatServer.self, nil, studentCluster.configurations[0]).contains(
        "was written by a journal or service in open form"))
    #expect(
      try startupError(OwnFormatServer.self, OwnFormat(), courseCluster.configurations[0]).contains(
        "has the course's storage format"))
  }

  @Test("a journal that would find no data in the folder is refused")
  func otherJournal() throws {
    let cluster = try makeStoppedCluster(of: OwnFormatServer.self, format: OwnFormat())
    let otherFormat = try OwnFormat(of: WithOwnFiles<WithoutTransfers<SampleServer>>.self)
    #expect(
      try startupError(WithOwnFiles<OwnFormatServer>.self, otherFormat, cluster.configurations[0]).contains(
        "the journal (lab 3) does not"))
  }

  @Test("a service that would skip the folder's commands is refused")
  func otherService() throws {
    var state = try FormatSample<SampleServer>.written().savedState
    state.entries = state.entries.map { Entry(term: $0.term, .command(Array("another encoding".utf8))) }
    var sample = DiskImage(savedState: state)
    try CourseJournal.write(of: state)?.apply(to: &sample.files)
    let failure = #expect(throws: BootFailure.self) { try FormatSample<SampleServer>.check(sample) }
    #expect(failure?.description == "the service (lab 6) does not recover a key from the log")
  }

  @Test("groups and backups are refused with an error that names the feature")
  func features() throws {
    let cluster = try makeStoppedCluster(of: OwnFormatServer.self, format: OwnFormat())
    var configuration = cluster.configurations[0]
    let failure = #expect(throws: ClusterFailure.self) { try Backup(files(configuration), in: "copy", trusting: true) }
    #expect(failure?.description.hasPrefix("copy: a backup requires the course's storage format") == true)
    configuration.groups = 2
    #expect(
      try startupError(OwnFormatServer.self, OwnFormat(), configuration).hasPrefix(
        "--groups requires the course's storage format"))
  }

  @Test("a peer with the course's format is refused")
  func peers() throws {
    var configurations = try LessonCluster<OwnFormatServer>(lesson: 7, format: OwnFormat()).configurations
    configurations[2].ownFormat = nil
    let registries = configurations.map { PeerRegistry(FolderRecord(for: $0), for: $0, logs: [LogEnd()]) }
    // `dialed` means that S1 has opened the connection.
    try registries[0].admit(registries[1].greeting(for: 1), dialed: true)
    #expect(throws: (any Error).self) { try registries[0].admit(registries[2].greeting(for: 1), dialed: true) }
  }

  @Test(
    "the host's checksum is the same in the guided and open forms",
    arguments: [0, 255, 6687, 6688, 6689, 7441, 65_536, 100_003])
  func checksum(length: Int) {
    let bytes = (0..<length + 3).map { UInt8(truncatingIfNeeded: $0 * $0 / 7 + $0 >> 8) }.dropFirst(3)
    var guidedChecksum = Checksum()
    var openChecksum = BytewiseChecksum()
    guidedChecksum.add(0x0102_0304_0506)
    openChecksum.add(0x0102_0304_0506)
    guidedChecksum.add(bytes)
    openChecksum.add(bytes)
    #expect(guidedChecksum.value == openChecksum.value)
  }
}
