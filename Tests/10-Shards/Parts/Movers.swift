import LabSuite
import ShardProtocol
import Shards
import Testing
import Vocabulary

/// Component tests for `Mover`. It makes a map pending with the request Begin, moves the shards, and finishes the map.
/// The command `.resume` only completes a map that is already pending.
///
/// `step(after:)` takes a reply, or nil for a timeout, and returns the next step. The step `.ask(group, request)` sends
/// a request to a group, and `.status` requests its slots. A map's `owners` have one digit per shard, the number of its
/// group.
@Suite("Movers")
struct Movers {
  private let firstMap = shardMap(version: 1, owners: "111111222222")
  private let secondMap = shardMap(version: 2, owners: "121111222222")

  private func makeMover(_ command: AdminCommand) -> Mover { Mover(command, as: callID(1, 1), directory: [1]) }

  @Test("A mover completes a pending map before it plans, and resume waits for that map only", .graded("lesson 10"))
  func maps() {
    lab.inspect {
      let withoutPending = DirectoryMaps(current: firstMap)
      let withPending = DirectoryMaps(current: firstMap, pending: secondMap)
      let freeze = ClientStep.ask(group(1), .freeze(shard: 1, version: 2))

      var moveCommand = makeMover(.move(shard: 0, to: 2))
      var leaveCommand = makeMover(.leave(group: 7))
      var resumeCommand = makeMover(.resume)
      try expect(
        moveCommand.step(after: .maps(withoutPending)), .ask(group(2), .status), after: "maps without a pending one")
      try expect(
        leaveCommand.step(after: .maps(withPending)), freeze, after: "maps with a pending one",
        .progress(.callsComplete))

      var resumeCopy = resumeCommand
      try expect(
        resumeCopy.step(after: .maps(withoutPending)), .report(CallOutcome(.version(1))),
        after: "a resume with nothing to do")

      try expect(resumeCommand.step(after: .maps(withPending)), freeze, after: "a resume", .progress(.callsComplete))
      // `checkStep` is `expect` for a step that only sets up the next check.
      checkStep(
        resumeCommand.step(after: .moved), .askDirectory(.finish(version: 2)), after: "the only shard has moved")
      _ = resumeCommand.step(after: .ok)
      let laterMaps = DirectoryMaps(
        current: shardMap(version: 3, owners: "111111222222"), pending: shardMap(version: 4, owners: "211111222222"))
      try expect(
        resumeCommand.step(after: .maps(laterMaps)), .report(CallOutcome(.version(2))),
        after: "maps beyond the resumed one")
    }
  }

  @Test("A mover repeats Begin until it knows the outcome, and plans again only after a conflict", .graded("lesson 10"))
  func begin() {
    lab.inspect {
      var mover = makeMover(.move(shard: 1, to: 2))
      let statusRequest = mover.step(after: .maps(DirectoryMaps(current: firstMap)))
      checkStep(statusRequest, .ask(group(2), .status), after: "maps without a pending one")

      // No map explains these states of group 2's shards.
      let unexpectedSlots = [
        SlotStatus(.serving, version: 1), SlotStatus(.serving, version: 2), SlotStatus(.absent, version: 9),
      ]
      for slot in unexpectedSlots {
        var copy = mover
        _ = copy.step(after: .slots(ShardMap.shards.map { _ in slot }))
        try expect(
          copy.step(after: .maps(DirectoryMaps(current: firstMap))),
          .report(.refused("the servers of group 2 are in use elsewhere")), after: "a status that fits no map")
      }

      // Copies of the mover get each possible reply to its Begin.
      let begin = mover.step(after: .slots(ShardMap.shards.map { _ in SlotStatus(.absent, version: 0) }))
      var timedOutMover = mover
      try expect(timedOutMover.step(after: nil), begin, after: "a timeout of Begin")
      var expiredMover = mover
      try expect(expiredMover.step(after: .expired), .report(.unknown), after: "\"caller expired\"")

      // "Conflict" means that another map has taken the version.
      var losingMover = mover
      let rivalMaps = ShardReply.maps(DirectoryMaps(current: shardMap(version: 2, owners: "211111222222")))
      let retry = losingMover.step(after: .conflict)
      if retry != .backOff { checkStep(retry, .askDirectory(.query), after: "a conflict") }
      try expect(
        losingMover.step(after: rivalMaps), .ask(group(2), .status), after: "a conflict, and the rival's completed map")

      try expect(mover.step(after: .version(2)), .askDirectory(.query), after: "a successful Begin")
      let finishedMaps = ShardReply.maps(DirectoryMaps(current: secondMap))
      try expect(
        mover.step(after: finishedMaps), .report(CallOutcome(.version(2))), after: "maps in which its own is current")
    }
  }
}
