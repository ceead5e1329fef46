import Checkers
import JournalProtocol
import JournalRules
import Playground
import QuorumJournal
import Simulator
import Vocabulary

/// The server type that hosts run for lesson 9.
public typealias Lesson9Server = JournalNode

extension Playground where Server == Lesson9Server {
  /// Creates a playground with the journal nodes and commands of lesson 9, and the clients C1, C2 and C3.
  public static func ofLesson(servers count: Int, seed: UInt64, trace: Trace) -> Self {
    // C1 and C2 can compete to be the writer, and C3 reads.
    func forWriters(_ label: String, _ verb: String, _ value: String = "") -> [Presentation.Action] {
      ["C1", "C2"].map { Presentation.Action("\($0) \(label)", "\(verb) \($0)\(value)") }
    }
    return Playground(
      on: CheckedCluster(journalOf: count, seed: seed, trace: trace),
      clients: Array(repeating: JournalClient(of: ServerSet(first: count)), count: 3),
      abilities: [
        Ability("takeover", calling: { $0.isEmpty ? JournalCommand.takeOver.bytes : nil })
          .presented(as: "{target} takes over", forWriters("takes over", "takeover")),
        Ability("write", calling: { $0.isEmpty ? nil : JournalCommand.write($0.map { Edit($0.utf8) }).bytes })
          .presented(as: "{target} writes “{value}”", forWriters("writes", "write", " {value}")),
        Ability("roll", calling: { $0.isEmpty ? JournalCommand.roll.bytes : nil })
          .presented(as: "{target} finalizes its segment and starts the next", forWriters("rolls", "roll")),
        Ability("read", calling: { $0.isEmpty ? JournalCommand.read.bytes : nil })
          .presented(as: "{target} reads the journal", [Presentation.Action("C3 reads", "read C3")]),
      ])
  }
}
