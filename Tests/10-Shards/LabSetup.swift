import Checkers
import KeyValue
import LabSuite
import Schedules
import ShardProtocol
import ShardRules
import Shards
import Simulator
import StoreHistory
import Vocabulary

/// A cluster of this lesson's servers. `Submitted` stands for the server under test.
typealias Cluster = CheckedCluster<Submitted<ShardServer>>

/// The test harness for groups of one server, which keep runs short. S1 is the directory, and S2 is group 1.
let lab = makeLab(groupsOf: 1)

/// The test harness for groups of three. S1 to S3 are the directory, and S4 to S6 are group 1.
let replicatedLab = makeLab(groupsOf: 3)

/// The clients that an adversary directs. They append to the key "a" while its shard moves between groups of one
/// server.
private let shardUsers = Users<Submitted<ShardServer>>(
  workload: { _, count, random in
    let id = 1 + Int(random.below(2))
    let append = ShardCommand.store(StoreCommand.append("a", bytes("\(count) ")).bytes)
    let move = ShardCommand.admin(.move(shard: 1, to: id))
    let commands = [.admin(.join(group(id))), .admin(.resume), move, move, append, append, getA, getA]
    return (count < 2 ? .admin(.join(group(count + 1))) : random.element(of: commands))?.bytes
  },
  finalCommands: [ShardCommand.admin(.resume), getA].map(\.bytes), effort: 6,
  makeClient: { Submitted<ShardServer>.Client(of: $0.groups[0].servers, $0.simulation.settings.service) })

private let getA = ShardCommand.store(StoreCommand.get("a").bytes)

/// Returns a harness for groups of this size. `adjust` can change a run's settings, depending on its seed.
func makeLab(
  groupsOf size: Int, adjust: @escaping @Sendable (inout Settings, _ seed: UInt64) -> Void = { _, _ in }
) -> Lab<Submitted<ShardServer>> {
  Lab(lesson: 10).serving(shardUsers)
    .checkingHistory { cluster, bounds in
      try cluster.expectLinearizable(within: bounds)
      try cluster.expectOneMapPerCommand(.linearizability)
    }
    .usingClusters { count, settings, link, seed, trace in
      var settings = settings
      var link = link
      adjust(&settings, seed)
      // Tests that intercept a message poll the network once per millisecond, and must not miss it.
      link.latency = .milliseconds(2) ... .milliseconds(5)
      return Cluster(
        shardGroups: Array(repeating: size, count: count / size), wording: shardWording.wording, settings: settings,
        link: link, seed: seed, trace: trace)
    }
}

/// The group number of the directory, which stores the shard maps.
let directoryGroup = 0

/// Describes requests and replies in traces and failure messages.
let shardWording = ShardWording(store: Wording().forStore)

/// Describes a client's command for a failure message.
func describe(_ command: ShardCommand) -> String { shardWording.describe(command) }

/// Describes a request for a failure message.
func describe(_ request: ShardRequest) -> String { shardWording.describe(request) }

/// Describes a reply for a failure message.
func describe(_ reply: ShardReply) -> String { shardWording.describe(reply) }

/// Describes a call's outcome for a failure message.
func describe(_ outcome: CallOutcome) -> String { shardWording.wording.outcome(outcome) }

/// Returns the UTF-8 bytes of a string.
func bytes(_ text: String) -> [UInt8] { Array(text.utf8) }

/// Returns the identifier of a caller's call.
func callID(_ caller: Int, _ sequence: Int) -> CallID { CallID(caller: caller, sequence: sequence) }

/// Returns a group with a single server. Group 1 has S2, group 2 has S3, and so on.
func group(_ id: Int) -> ShardGroup { ShardGroup(id, servers: [ServerID(id + 1)]) }

/// Returns a shard map. `owners` has one digit per shard, the number of its group. Each group has one server.
func shardMap(version: Int, owners: String) -> ShardMap {
  let owners = owners.compactMap(\.wholeNumberValue)
  return ShardMap(version: version, groups: Set(owners).map(group), owners: owners)
}

extension ShardReply {
  /// The reply to a put or an append that was executed.
  static let done = result(StoreResult.done.bytes)

  /// Whether the reply declines to do anything. That may stall a client, but cannot mislead it.
  var isRefusal: Bool { [.wrongGroup, .rejected, .stale, .expired, .conflict].contains(self) }

  /// Returns a sentence that explains how two replies differ if `describe` gives them the same text, and otherwise "".
  func hiddenDifference(from expected: ShardReply) -> String {
    guard self != expected, describe(self) == describe(expected) else { return "" }
    switch (self, expected) {
    case (.maps(let found), .maps(let wanted)):
      let pairs = [(found.current, wanted.current), (found.pending ?? found.current, wanted.pending ?? wanted.current)]
      for (foundMap, expectedMap) in pairs where foundMap.owners != expectedMap.owners {
        return " It has \(foundMap) instead of \(expectedMap)."
      }
      return " The maps differ in their groups."
    case (.result(let found), .result(let wanted)) where found.count != wanted.count:
      return " The encoded result has \(found.count) bytes instead of \(wanted.count)."
    default: return " They differ in bytes that are not shown."
    }
  }

  /// The reply to a get that finds this value.
  static func value(_ text: String?) -> ShardReply { .result(StoreResult.value(text.map { Array($0.utf8) }).bytes) }
}

extension ShardMap {
  /// Checks that this map is a balanced successor of `old` with these groups, and that no such map needs fewer moves.
  func expectRebalanced(from old: ShardMap, over ids: [Int]) throws {
    // Decoding rejects an invalid map.
    let isValid = ShardReply(bytes: ShardReply.maps(DirectoryMaps(current: self)).bytes) != nil
    try require(
      version == old.version + 1 && groups.map(\.id) == ids.sorted() && isValid, .progress(.rebalancing),
      """
      Expected the successor of \(old) to have version \(old.version + 1) and assign all shards to the groups \
      \(ids.sorted()), but it is \(self) with the groups \(groups.map(\.id)).
      """)

    let counts = ids.map { shards(of: $0).count }
    try require(
      counts.allSatisfy { count in counts.allSatisfy { $0 - count <= 1 } }, .convention(.rebalancing),
      "Expected the groups \(ids.sorted()) to have nearly equal numbers of shards in \(self), but they do not.",
      advice: "The groups' numbers of shards may differ by at most one.")

    // A move is unnecessary if a group that loses a shard also gains one, or ends up with fewer than a group that does.
    let moved = old.owners.indices.filter { old.owners[$0] != owners[$0] }
    let losersAndGainers = moved.flatMap { lost in moved.map { gained in (old.owners[lost], owners[gained]) } }
    for (loser, gainer) in losersAndGainers where ids.contains(loser) {
      try require(
        loser != gainer && shards(of: loser).count >= shards(of: gainer).count, .convention(.rebalancing),
        "Expected the fewest moves from \(old) to \(self), but group \(loser) could have kept another shard.",
        advice: "Which groups keep the larger shares if the shards do not divide evenly?")
    }
  }
}
