/// Adapts the number of calls in a batch to the time that batches take.
///
/// Commands share a response, so in a long batch even the first would miss its deadline. A change of leader also makes
/// a batch slow, so the new leader starts with small ones.
struct BatchLimit {
  /// The maximum number of calls in the next batch.
  private(set) var count = range.lowerBound
  /// The shortest time that any batch has taken. Smaller batches cannot reduce this part, which is network and disk.
  private var baseline: Duration?

  static let range = 16...256
  /// How much longer than the baseline a batch should take at most.
  private static let target = Duration.milliseconds(200)

  /// Records that a batch has returned this many results.
  mutating func record(_ results: Int, in time: Duration) {
    let baseline = min(baseline ?? time, time)
    self.baseline = baseline
    if time - baseline > Self.target {
      count = max(Self.range.lowerBound, Int(Double(results) * (Self.target / (time - baseline))))
    } else if results >= count, time - baseline < Self.target / 2 {
      count = min(Self.range.upperBound, 2 * count)
    }
  }
}
