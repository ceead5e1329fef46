import LogReplication
import Persistence
import Simulator
import Vocabulary

extension Flaw {
  static var lesson3: [Flaw] {
    let lesson = Lesson(correct: Correct.erased, wording: Wording(showing: [.disks], prompt: ""))
    return [Flaw("3-early-reply", EarlyReply.self, in: lesson)]
  }
}

private struct Correct: ServerWrapper { var server: Durable<ReplicatingServer> }

/// Acknowledges appended entries at once, and saves them 10 ms later or with its next other write.
///
/// The writes wait in memory, because a crash would keep some of a disk's unsynced writes at random.
private struct EarlyReply: ServerWrapper {
  private static var flush: Timer { Timer("flush") }

  var server: Durable<PermissiveServer>
  private var buffer: [Effect] = []

  init(server: Durable<PermissiveServer>) { self.server = server }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    let before = persistent.entries
    let effects = server.receive(message, from: sender)
    let hasAppended = persistent.entries.count > before.count && persistent.entries.starts(with: before)
    guard hasAppended, !status.isLeader, let sync = effects.firstIndex(of: .sync) else {
      return altering(effects)
    }
    buffer += effects[..<sync]
    return effects[(sync + 1)...] + [.arm(Self.flush, .milliseconds(10) ... .milliseconds(10))]
  }

  mutating func timerFired(_ timer: Timer) -> [Effect] {
    altering(timer == Self.flush ? [.sync] : server.timerFired(timer))
  }

  mutating func altering(_ effects: [Effect]) -> [Effect] {
    guard effects.contains(.sync) else { return effects }
    defer { buffer = [] }
    return buffer + effects
  }
}
