/// The sharded store. The ShardRules module and lesson 10's tests check these rules.
extension Property {
  /// At most one group serves a shard.
  public static let singleOwner = Property(
    "Single owner", "lesson 10", kind: .safety,
    meaning: """
      A group executes gets and writes on a shard only after it has installed the shard, and until it freezes it. \
      Delayed requests and restarts never make it serve the shard again.
      """
  ).of("the sharded store")

  /// A shard arrives as it left.
  public static let handoff = Property(
    "Handoff", "lesson 10", kind: .safety,
    meaning: """
      A frozen shard never changes. Its next owner starts with exactly those contents, and keeps them and all later \
      writes until it has handed the shard on in turn.
      """
  ).of("the sharded store")

  /// Each step of a move waits for the previous one.
  public static let moveOrder = Property(
    "Move order", "lesson 10", kind: .safety,
    meaning: """
      A mover freezes a shard only for a map that is pending, installs it only after the freeze, and deletes it only \
      after the install. It finishes the map only when all of its moves are complete.
      """
  ).of("the sharded store")

  /// The directory decides one sequence of maps.
  public static let oneMap = Property(
    "One map per version", "lesson 10", kind: .safety,
    meaning: """
      Each version has one map. It becomes pending only after the previous version is current, and current only when a \
      mover finishes that very version.
      """
  ).of("the sharded store")

  /// Slots and the directory reply as the protocol specifies.
  public static let shardReplies = Property(
    "Shard replies", "lesson 10", kind: .courseChoice,
    meaning: """
      A group's reply tells a mover that a step is done, even if it was done earlier, or that the request is stale or \
      out of place.
      """
  ).of("the sharded store")

  /// Maps follow the administrator's commands.
  public static let rebalancing = Property(
    "Rebalancing", "lesson 10", kind: .courseChoice,
    meaning: """
      A new map reflects its command, and an impossible command is refused. After a join or a leave, the groups' \
      numbers of shards differ by at most one, and as few shards as possible have moved.
      """
  ).of("the sharded store")
}
