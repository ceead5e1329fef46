import Checkers
import Simulator
import Vocabulary

extension CheckedCluster {
  /// Runs one of several alternative continuations on a copy of the cluster. If it fails, it is repeated on the cluster
  /// itself, so that the failure report shows only that continuation.
  package mutating func runOnCopy(_ continuation: (inout CheckedCluster) throws -> Void) throws {
    var copy = tracing(nil)
    // The copy does not stop at the event at which an interactive replay pauses.
    copy.end = nil
    let result = withIsolatedInput { Result { try continuation(&copy) } }
    guard case .failure(let error) = result else { return }
    try continuation(&self)
    throw error
  }
}
