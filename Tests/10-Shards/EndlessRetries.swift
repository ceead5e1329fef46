import Checkers
import LabSuite
import ShardProtocol
import Shards
import Vocabulary

/// Checks that a client repeats a write or a Begin (the request that makes a new map pending) very many times, with one
/// `CallID`. The test acts as all groups, without a network.
///
/// Each attempt may have been executed, but gets only `answer`. The client may give up only if that is `expired`. If it
/// is `conflict`, another client has taken each version first, so no attempt is executed.
func expectEndlessRetries(of command: ShardCommand, answering answer: Response.Answer) throws {
  var client = Submitted<ShardServer>.Client(of: [1], ServiceSettings())
  var effects = client.call(command.bytes)
  var callIDs: Set<CallID> = []
  var attempts = 0
  let losesRaces = answer == .done(ShardReply.conflict.bytes)

  func mapsReply(version: Int) -> [UInt8] {
    ShardReply.maps(DirectoryMaps(current: shardMap(version: version, owners: "111111222222"))).bytes
  }
  var maps = mapsReply(version: 1)

  func respond(to request: Request) -> Response.Answer {
    guard case .command(let bytes, _) = request.call else { return .opened(1) }
    switch ShardRequest(bytes: bytes) {
    case .register?: return .done(ShardReply.registered(attempts + 1).bytes)
    case .status?: return .done(ShardReply.slots(ShardMap.shards.map { _ in SlotStatus(.absent, version: 0) }).bytes)
    case .begin? where losesRaces:
      attempts += 1
      maps = mapsReply(version: attempts + 1)
      return answer
    case .write(_, _, let call)?, .begin(_, let call)?:
      callIDs.insert(call)
      attempts += 1
      return attempts == 1 ? .resultNotKept : answer
    default: return .done(maps)
    }
  }

  let maxAttempts = losesRaces ? 120 : 2000
  for _ in 1...50_000 where attempts < maxAttempts {
    switch effects.isEmpty ? nil : effects.removeFirst() {
    case .send(let request, let server)?:
      effects += client.receive(
        Response(to: request.number, respond(to: request), members: [server], asOf: 1), from: server)
    case .report(.unknown)? where answer == .done(ShardReply.expired.bytes): return
    case .report(let outcome)?:
      throw Violation(
        outcome == .unknown || callIDs.isEmpty ? .progress(.callsComplete) : .safety(.exactlyOnce),
        """
        Expected the client to retry `\(shardWording.wording.command(command.bytes))` until it knows the outcome, but \
        after \(attempts) attempts it reported: \(describe(outcome)).
        """,
        advice: losesRaces
          ? "A mover that loses a race plans again, however often that happens."
          : "An attempt without a result may have been executed, and a move can take any time.")
    case nil: effects = client.retryTimerFired()
    default: break
    }
    try require(
      callIDs.count <= 1, .safety(.exactlyOnce),
      "Expected every attempt at a call to have the same `CallID`, but attempt \(attempts) has a new one.",
      advice: "An attempt without a result may have been executed. Only its identifier prevents a second execution.")
  }
}
