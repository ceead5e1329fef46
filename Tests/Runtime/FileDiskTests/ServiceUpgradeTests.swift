import Availability
import Cluster
import KeyValue
import Persistence
import Reads
import Simulator
import TestTraits
import Testing
import Vocabulary

/// `JournalFixtures.format1Service` lists the sessions and commands that the journal contains.
@Suite("Upgrading a key-value service from journal format 1", .deadline)
struct ServiceUpgradeTests {
  /// The only server of a cluster, and its disk.
  private struct Host<Server: Service> {
    var disk: MemoryDisk
    var server: Server

    init(_ files: [String: [UInt8]], settings: Settings = Settings()) throws {
      disk = MemoryDisk(DiskImage(files: files))
      let effects: [Effect]
      (server, effects) = try Server.boot(1, in: Configuration(voters: [1]), settings: settings, upgrading: disk.image)
      try disk.perform(effects)
    }

    mutating func call(_ command: StoreCommand, number: UInt64, in session: Index) throws -> Response.Answer? {
      let effects = server.receive(Request(number: number, .command(command.bytes, in: session)), from: 1)
      try disk.perform(effects)
      return effects.compactMap { if case .respond(let response, _) = $0 { response.answer } else { nil } }.last
    }
  }

  private let files = [Journal.file: JournalFixtures.format1Service]

  private func value(_ text: String) -> Response.Answer { .done(StoreResult.value(Array(text.utf8)).bytes) }

  @Test("the keys from the snapshot and the log survive the upgrade and a restart")
  func keys() throws {
    var host = try Host<KeyValueServer>(files)
    #expect(host.server.server.machine["a"] == Array("123".utf8))
    #expect(host.server.server.machine["b"] == Array("x".utf8))
    #expect(try host.call(.append("a", Array("4".utf8)), number: 2, in: 7) == .done(StoreResult.done.bytes))
    host = try Host(host.disk.files())
    #expect(try host.call(.get("a"), number: 3, in: 9) == value("1234"))
  }

  @Test("a command that is retried after the upgrade is not executed again")
  func duplicates() throws {
    var host = try Host<KeyValueServer>(files)
    let swap = StoreCommand.compareAndSwap("b", nil, Array("x".utf8))
    #expect(try host.call(swap, number: 2, in: 5) == .done(StoreResult.swapped(true).bytes))
    #expect(try host.call(.append("a", Array("3".utf8)), number: 2, in: 9) == .done(StoreResult.done.bytes))
    #expect(try host.call(.get("a"), number: 4, in: 3) == value("123"))
  }

  @Test("the upgrade records the configured session limits in the log")
  func limits() throws {
    var settings = Settings()
    settings.service.sessions = SessionLimits(lifetime: .seconds(7), count: 5000, resultSize: 1)
    let upgraded = try Host<KeyValueServer>(files, settings: settings)
    let restarted = try Host<KeyValueServer>(upgraded.disk.files())
    let expected = SessionLimits(lifetime: .seconds(7), count: 5000, resultSize: .max)
    #expect(restarted.server.server.replica.sessions.limits == expected)
  }

  @Test("lesson 8's server also upgrades the journal")
  func readingServer() throws {
    let host = try Host<Durable<ReadingServer<Store, AvailableServer>>>(files)
    #expect(host.server.server.service.machine["a"] == Array("123".utf8))
  }

  @Test("a service with the journal inside it is upgraded too")
  func innerJournal() throws {
    let host = try Host<ReadingServer<Store, Durable<AvailableServer>>>(files)
    #expect(host.server.service.machine["a"] == Array("123".utf8))
  }

  @Test("a snapshot from another service is rejected")
  func foreignSnapshot() throws {
    let failure = try #require(throws: BootFailure.self) {
      try Host<KeyValueServer>([Journal.file: JournalFixtures.format1])
    }
    #expect(failure.description.contains("the snapshot through 2.5 cannot be upgraded"))
  }
}
