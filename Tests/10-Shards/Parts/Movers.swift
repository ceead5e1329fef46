import LabSuite
import ShardProtocol
import Shards
import Testing
import Vocabulary

/// Component tests for an administrator's command.
@Suite("Movers")
struct Movers {
  private let first = map(1, "111111222222")
  private let second = map(2, "121111222222")

  private func mover(_ command: AdminCommand) -> Mover { Mover(command, as: call(1, 1), directory: [1]) }

  @Test("A mover completes a pending map before it plans, and resume waits for that map only", .graded("lesson 10"))
  func maps() {
    lab.inspect {
      let (idle, busy) = (DirectoryMaps(current: first), DirectoryMaps(current: first, pending: second))
      let freeze = ClientStep.ask(group(1), .freeze(shard: 1, version: 2))
      var (planner, helper, resumer) = (mover(.move(shard: 0, to: 2)), mover(.leave(group: 7)), mover(.resume))
      try expect(planner.step(after: .maps(idle)), .ask(group(2), .status), after: "maps without a pending one")
      try expect(helper.step(after: .maps(busy)), freeze, after: "maps with a pending one", .progress(.callsComplete))
      var early = resumer
      try expect(
        early.step(after: .maps(idle)), .report(CallOutcome(.version(1))), after: "a resume with nothing to do")
      try expect(resumer.step(after: .maps(busy)), freeze, after: "a resume", .progress(.callsComplete))
      checkStep(resumer.step(after: .moved), .askDirectory(.finish(version: 2)), after: "the only shard has moved")
      _ = resumer.step(after: .ok)
      let later = DirectoryMaps(current: map(3, "111111222222"), pending: map(4, "211111222222"))
      try expect(
        resumer.step(after: .maps(later)), .report(CallOutcome(.version(2))), after: "maps beyond the resumed one")
    }
  }

  @Test("A mover repeats Begin until it knows the outcome, and plans again only after a conflict", .graded("lesson 10"))
  func begin() {
    lab.inspect {
      var mover = mover(.move(shard: 1, to: 2))
      let probe = mover.step(after: .maps(DirectoryMaps(current: first)))
      checkStep(probe, .ask(group(2), .status), after: "maps without a pending one")
      for slot in [SlotStatus(.serving, version: 1), SlotStatus(.serving, version: 2), SlotStatus(.absent, version: 9)]
      {
        var misled = mover
        _ = misled.step(after: .slots(ShardMap.shards.map { _ in slot }))
        try expect(
          misled.step(after: .maps(DirectoryMaps(current: first))),
          .report(.refused("the servers of group 2 are in use elsewhere")), after: "a status that fits no map")
      }
      let begin = mover.step(after: .slots(ShardMap.shards.map { _ in SlotStatus(.absent, version: 0) }))
      var (silent, loser, forgotten) = (mover, mover, mover)
      try expect(silent.step(after: nil), begin, after: "a timeout of Begin")
      try expect(forgotten.step(after: .expired), .report(.unknown), after: "\"caller expired\"")
      let rival = ShardReply.maps(DirectoryMaps(current: map(2, "211111222222")))
      let retry = loser.step(after: .conflict)
      if retry != .backOff { checkStep(retry, .askDirectory(.query), after: "a conflict") }
      try expect(loser.step(after: rival), .ask(group(2), .status), after: "a conflict, and the rival's completed map")
      try expect(mover.step(after: .version(2)), .askDirectory(.query), after: "a successful Begin")
      let done = ShardReply.maps(DirectoryMaps(current: second))
      try expect(mover.step(after: done), .report(CallOutcome(.version(2))), after: "maps in which its own is current")
    }
  }
}
