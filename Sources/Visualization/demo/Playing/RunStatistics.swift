import Console
import LessonPlaygrounds
import Simulator
import Vocabulary

/// Counts of the calls, messages and elections in a run.
struct RunStatistics {
  private let cluster: any AnyPlayground

  init(of cluster: any AnyPlayground) {
    self.cluster = cluster
  }

  private func countCalls(_ predicate: (CallOutcome?) -> Bool) -> Int { cluster.calls.count { predicate($0.outcome) } }

  /// One phrase per count.
  var phrases: [String] { (cluster.clients.isEmpty ? [] : [calls]) + [messages, elections] }

  /// The calls and their outcomes.
  private var calls: String {
    let done = countCalls { if case .done? = $0 { true } else { false } }
    let refused = countCalls { if case .refused? = $0 { true } else { false } }
    let pending = countCalls { $0 == nil }
    let others = [(countCalls { $0 == .unknown }, "unknown"), (refused, "refused"), (pending, "pending")]
    return "\(counted(cluster.calls.count, "call")): \(done) completed"
      + others.filter { $0.0 > 0 }.map { ", \($0.0) \($0.1)" }.joined()
  }

  private var messages: String {
    "\(counted(cluster.coverage[.message], "message")), \(cluster.coverage[.lostMessage]) lost"
  }

  private var elections: String { counted(cluster.coverage[.election], "election") }
}
