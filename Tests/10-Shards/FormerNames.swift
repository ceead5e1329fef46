import Checkers
import ShardProtocol
import ShardRules

// Former names of this suite's helpers, which students' own tests may still call.

@available(swift, deprecated: 7, renamed: "shardWording")
var words: ShardWording { shardWording }

@available(swift, deprecated: 7, renamed: "callID(_:_:)")
func call(_ caller: Int, _ sequence: Int) -> CallID { callID(caller, sequence) }

@available(swift, deprecated: 7, renamed: "shardMap(version:owners:)")
func map(_ version: Int, _ owners: String) -> ShardMap { shardMap(version: version, owners: owners) }

extension ShardReply {
  @available(swift, deprecated: 7, renamed: "isRefusal")
  var isHarmless: Bool { isRefusal }
}

extension Cluster {
  @available(swift, deprecated: 7, renamed: "describeCall(at:)")
  func name(of callIndex: Int) -> String { describeCall(at: callIndex) }

  @available(swift, deprecated: 7, renamed: "setUp(withGroups:)")
  mutating func start(with ids: Int...) throws {
    // Swift cannot forward variadic arguments.
    try addClients()
    for id in ids { try perform(.join(shardGroups[id - 1])) }
  }

  @available(swift, deprecated: 7, renamed: "send(_:toGroup:)")
  @discardableResult
  mutating func ask(_ request: ShardRequest, at id: Int) throws -> ShardReply { try send(request, toGroup: id) }

  @available(swift, deprecated: 7, renamed: "send(_:toFollowerInGroup:)")
  mutating func ask(_ request: ShardRequest, atFollowerIn id: Int) throws -> ShardReply {
    try send(request, toFollowerInGroup: id)
  }
}
