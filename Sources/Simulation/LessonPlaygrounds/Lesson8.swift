import Availability
import Checkers
import Holes
import KeyValue
import Persistence
import Playground
import Reads
import Simulator
import StoreHistory
import Vocabulary

/// The server type that hosts run for lesson 8.
public typealias Lesson8Server = Durable<ReadingServer<Store, AvailableServer>>

extension Playground where Server == Lesson8Server {
  /// Creates a playground with the servers and commands of lesson 8.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    let prompt = "Click a server to read there. Then isolate the leader, and read there as its lease runs out."
    var playground = Playground(
      servers: count, seed: seed, trace: trace,
      wording: Wording(showing: [.reads], prompt: prompt, setup: ["set reads lease"]).forStore,
      rules: [RuleGroup(HistoryRules(), for: ServerSet(first: count))],
      clients: [ReadingClient<Store>(of: ServerSet(first: count))],
      abilities: Ability.store + [
        .read("read", .linearizable).presented(as: "C2 reads at {target}", button: "Read here"),
        .read("peek", .stale).presented(as: "C2 makes a stale read at {target}", button: "Stale read here"),
        .leases,
      ])
    playground.cluster.simulation.marks = { server, _, _ in Holes.ignoring { [server.server.service.machine.mark] } }
    return playground
  }
}

extension Ability where Server == Lesson8Server {
  /// Makes client C2 send one read to the chosen server.
  fileprivate static func read(_ verb: String, _ consistency: ReadConsistency) -> Ability {
    Ability(verb) { cluster, id, _ in cluster.simulation.read(Store.read, consistency, from: 2, at: id) }
  }

  /// `set reads lease` lets a leader answer reads under a lease, and shows when that ends.
  fileprivate static var leases: Ability {
    Ability(setting: "reads") { cluster, value in
      guard value == "lease" else { return nil }
      var cluster = cluster
      var settings = cluster.simulation.settings
      settings.reads.mode = .lease
      cluster.setUp(cluster.simulation.configuration, settings: settings)
      cluster.simulation.marks = { server, id, world in
        Holes.ignoring {
          // The only voter needs no lease.
          guard server.status.isLeader, server.configuration.voters != [id] else {
            return [server.server.service.machine.mark]
          }
          return [
            server.server.service.machine.mark, .countdown(label: "lease", until: server.leaseEnd(id, in: world)),
          ]
        }
      }
      return cluster
    }
  }
}

extension Service {
  /// Returns when the leader stops answering reads at once unless a message arrives, or `.start` if it already has.
  ///
  /// It lets the timers of a copy expire, so it works for any design.
  fileprivate func leaseEnd(_ id: ServerID, in world: World) -> Instant {
    var copy = self
    var end = Instant.start
    var deadlines = world.armedTimers(of: id).map { (timer: $0, time: world.deadline(of: $0, at: id) ?? .start) }
    // The bound is for a faulty server whose lease never ends.
    for _ in 0..<32 {
      guard copy.servesReadImmediately, let next = deadlines.min(by: { $0.time < $1.time }) else { break }
      end = next.time
      deadlines.removeAll { $0.timer == next.timer }
      for effect in copy.timerFired(next.timer) {
        if case .disarm(let timer) = effect { deadlines.removeAll { $0.timer == timer } }
        guard case .arm(let timer, let range) = effect else { continue }
        deadlines = deadlines.filter { $0.timer != timer } + [(timer, end + range.lowerBound)]
      }
    }
    return end
  }

  private var servesReadImmediately: Bool {
    var copy = self
    let read = Request(number: .max, .command(Store.read, in: .zero), consistency: .linearizable)
    return copy.receive(read, from: 2).contains { effect in
      if case .respond(let response, _) = effect, case .done = response.answer { true } else { false }
    }
  }
}
