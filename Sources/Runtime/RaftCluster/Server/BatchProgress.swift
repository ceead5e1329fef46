import Cluster

/// A batch whose calls are processed a few at a time, with their results so far.
struct BatchProgress: Hashable, Sendable {
  private let batch: CallBatch
  private var results: [[UInt8]] = []
  private var resultSize = 0

  /// How long one batch runs before other work gets its turn.
  static let timeSlice = Duration.milliseconds(2)

  init(_ batch: CallBatch) { self.batch = batch }

  var kind: CallBatch.Kind { batch.kind }

  /// The results so far. A client sends the queries that have none again.
  var response: [UInt8] { Batch(results).bytes }

  private var isFinished: Bool {
    results.count == batch.calls.count || (kind == .queries && resultSize >= CallBatch.fullSize)
  }

  /// Passes calls to `run` until the deadline, but at least one. Returns whether the batch is finished.
  mutating func advance<Failure>(
    until deadline: MonotonicInstant?, _ run: ([UInt8]) throws(Failure) -> [UInt8]
  ) throws(Failure) -> Bool {
    while !isFinished {
      let call = batch.calls[results.count]
      var result = call.isEmpty ? [] : try run(call)
      if result.count > max(2 * CallBatch.maxResultSize - resultSize, 1024) {
        result = CallResult.unavailable("the results of the commands in its batch exceed 32 MiB").bytes
      }
      results.append(result)
      resultSize += result.count
      if let deadline, deadline <= .now { break }
    }
    return isFinished
  }
}
