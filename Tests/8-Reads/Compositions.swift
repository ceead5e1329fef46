import Availability
import Checkers
import KeyValue
import LabSuite
import Persistence
import Reads
import SafetyScenarios
import Simulator
import Testing
import Vocabulary

/// Tests the given code with the servers nested in other ways. `ReadingServer` adds reads to the server that it wraps,
/// `ServiceServer` adds a state machine, and `Durable` adds a journal. `StoreServer` is the usual nesting,
/// `ReadingServer<Store, AvailableServer>`.
@Suite("Compositions", .ungraded)
struct Compositions {
  @Test(
    "A lease is safe if each follower has its own request numbers", .graded("Thesis §6.4.1"),
    arguments: [2, 3] as [ServerID])
  func numbers(follower: ServerID) {
    Lab<ReadingServer<Store, PerFollowerNumbers>>(lesson: 8).examine(servers: 3, settings: withLeases) { cluster in
      try cluster.fire(.election, of: 1)
      try cluster.deliverMessages(within: cluster.servers)
      try cluster.fire(.heartbeat, of: 1)
      try cluster.deliver(.appendEntries, from: 1, to: follower)
      let reply = try cluster.intercept(.appendEntriesReply, from: follower, to: 1)

      cluster.isolate(1)
      cluster.dropAll()
      try cluster.deliver(reply)

      let earlyRead = try cluster.sendRead(number: 1, at: 1)
      try require(
        earlyRead.served == [1], .convention(.lease),
        "Expected \(follower)'s reply to give S1 a lease, but a read had to wait.")

      try cluster.run(for: .milliseconds(160))
      try cluster.deliver(reply)
      let lateRead = try cluster.sendRead(number: 2, at: 1)
      try require(
        lateRead.served.isEmpty, .safety(.lease),
        "Expected a copy of \(follower)'s reply from 160 ms ago to support no lease, but S1 served a read.")
    }
  }

  @Test("A restarted server keeps its promise, whether `Durable` is inside or outside", .graded("Thesis §6.4.1"))
  func order() {
    // The promise is to ignore candidates for the minimum election timeout after acknowledging a heartbeat.
    func checkPromise<Server: LeadershipTransferring>(_: Server.Type) {
      Scenarios(Lab<Server>(lesson: 8).checkingOnlySafety).everyAcknowledgment(restarts: true, settings: withLeases)
    }
    checkPromise(Durable<StoreServer>.self)
    checkPromise(ReadingServer<Store, Durable<AvailableServer>>.self)
  }

  @Test("Two journals or two state machines are refused", .graded("lesson 8"))
  func refused() {
    lab.inspect {
      try expectRefusal(of: Durable<Durable<AvailableServer>>.self, naming: "only one `Durable`")
      try expectRefusal(of: Durable<ReadingServer<Store, Durable<AvailableServer>>>.self, naming: "only one `Durable`")
      try expectRefusal(of: ServiceServer<Store, ServiceServer<Store, AvailableServer>>.self, naming: "state machine")
      try expectRefusal(of: ServiceServer<Store, Durable<StoreServer>>.self, naming: "state machine")
      try expectRefusal(of: ReadingServer<Store, StoreServer>.self, naming: "state machine")
    }
  }

  /// Checks that a server refuses to boot, with an error message that contains `remedy`.
  private func expectRefusal<Server: RaftServer>(of _: Server.Type, naming remedy: String) throws {
    do {
      _ = try Server.boot(1, in: Configuration(voters: [1]), settings: Settings(), from: DiskImage())
    } catch {
      return try require(
        error.description.contains(remedy), .convention(.recovery), "Expected \"\(remedy)\" in the error: \(error)")
    }
    throw Violation(.safety(.recovery), "Expected \(Server.self) to refuse to start, but it started.")
  }
}
