import Checkers
import JournalProtocol
import JournalRules
import LabSuite
import QuorumJournal
import Schedules
import Simulator
import Vocabulary

/// The clients that an adversary directs. At the end, another client takes over and reads the journal.
private let writers = Users<Submitted<JournalNode>>(
  workload: { _, count, random in
    let writes = ["e\(count)", "e\(count) f\(count)", "same"].map { JournalCommand.write(edits($0)) }
    return random.element(of: [.takeOver, .takeOver, .roll, .read] + writes)?.bytes
  },
  finalCommands: [JournalCommand.takeOver, .write(edits("last")), .read].map(\.bytes), effort: 3,
  makeClient: { Submitted<JournalNode>.Client(of: $0.servers, $0.simulation.settings.service) })

/// The test harness for this lesson.
let lab = Lab<Submitted<JournalNode>>(lesson: 9).serving(writers)
  .usingClusters { count, settings, link, seed, trace in
    Cluster(journalOf: count, settings: settings, link: link, seed: seed, trace: trace)
  }

/// A cluster of this lesson's journal nodes. `Submitted` marks the code under test, which the grader runs in a separate
/// process.
typealias Cluster = CheckedCluster<Submitted<JournalNode>>

/// Links on which a client's next request cannot overtake its previous one, so that a node's copy of a segment falls
/// behind only if the test makes it miss a request.
let fifoLink = Link(latency: .milliseconds(2) ... .milliseconds(3))

/// Returns one edit for each word.
func edits(_ words: String) -> [Edit] { words.split(separator: " ").map { Edit($0.utf8) } }

/// Returns a copy of a segment whose first index is `first`, with one edit for each word.
func segment(_ first: Index, _ words: String, _ state: Segment.State, in epoch: Epoch) -> Segment {
  Segment(first: first, epoch: epoch, state: state, edits: edits(words))
}
