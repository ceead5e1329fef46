import Checkers
import KeyValue
import Simulator
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// The server and the store that `raft serve` runs, in the simulator, with the order of effects that it uses.
@Suite("The production server in the simulator", .deadline, .blocking)
struct SimulatedHostTests {
  /// Orders the effects of events that share one sync (a group commit), given the server's last durable status. The
  /// `early` effects come before the sync, and the `rest` after it.
  typealias EffectOrder = @Sendable (GroupCommit, Status?) -> [Effect]

  /// The order in which `Node` performs the effects of a group of events.
  static let productionOrder: EffectOrder = { group, durable in
    var order = group.schedule(after: durable)
    order.write = order.write?.paddedToSector
    return order.effects
  }

  @Test("group commit and early sends preserve every invariant under all faults")
  func faults() throws {
    var total = HostRun.Counts()
    for seed in 1...TestSize.choose(quick: 30, full: 1000) {
      var run = HostRun(seed: UInt64(seed), Self.productionOrder)
      do { try run.execute() } catch { Issue.record("seed \(seed): \(error)") }
      total.add(run)
    }
    // Check that the runs have covered the interesting cases.
    #expect(total.earlySends > 100 && total.crashesAfterEarlySend > 2 && total.sharedSyncs > 100, "\(total)")
    #expect(total.completedCalls > 200 && total.snapshots > 0 && total.membershipChanges > 0, "\(total)")
  }

  @Test("without group commit, the server satisfies the lessons' rules")
  func lessonRules() throws {
    for seed in 1...TestSize.choose(quick: 2, full: 30) {
      var cluster = CheckedCluster<TestCluster.ServerForSimulator>(
        of: 3, settings: HostRun.settings(.readIndex), seed: UInt64(seed))
      try cluster.startAll()
      cluster.add((1...3).map { _ in TestCluster.ServerForSimulator.Client(of: cluster.servers, ServiceSettings()) })
      cluster.setWorkload(RedisModel.workload)
      try cluster.run(for: .seconds(2), under: cluster.simulation.world.drawFaults())
      try cluster.heal()
      cluster.setWorkload(nil)
      // Wait for all calls to complete.
      try cluster.awaitEnd()
      try RedisModel.checkLinearizability(of: cluster.simulation)
    }
  }

  /// The unsafe orders of effects that `HostRules` must detect.
  enum Mistake: CaseIterable {
    case repliesBeforeSync, commitIndexIsIgnored, termIsIgnored, lastByteAfterSends

    var effectOrder: EffectOrder {
      { group, durable in
        var order = group.schedule(after: durable)
        /// Moves the matching messages ahead of the sync.
        func sendEarly(_ isEarly: (Message) -> Bool) {
          guard order.write != nil else { return }
          func isMoved(_ effect: Effect) -> Bool {
            if case .send(let message, _) = effect { isEarly(message) } else { false }
          }
          order.early += order.rest.filter(isMoved)
          order.rest.removeAll(where: isMoved)
        }
        switch self {
        case .repliesBeforeSync: sendEarly { $0.kind == .appendEntriesReply }
        case .commitIndexIsIgnored: sendEarly { $0.kind == .appendEntries && $0.term == durable?.term }
        case .termIsIgnored:
          sendEarly {
            if case .appendEntries(let request) = $0 {
              request.commitIndex <= durable?.last.index ?? .zero
            } else {
              false
            }
          }
        case .lastByteAfterSends:
          guard case .bytes(let bytes, let file, let offset)? = order.write else { break }
          order.write = .bytes(bytes.dropLast(), of: file, at: offset)
          order.rest += [.write(.bytes(bytes, of: file, at: offset)), .sync]
        }
        return order.effects
      }
    }
  }

  @Test("an unsafe order of effects is detected", arguments: Mistake.allCases)
  func unsafeOrder(mistake: Mistake) {
    let violation = #expect(throws: HostRules.RuleViolation.self) {
      for seed in 1...12 as ClosedRange<UInt64> {
        var run = HostRun(seed: seed, mistake.effectOrder)
        try run.execute()
      }
    }
    #expect(["Durability", "Commitment"].contains(violation?.rule))
  }
}
