import TestTraits
import Testing

@testable import author

@Suite("Sampling bugs and mutations", .deadline)
struct SampleTests {
  @Test("the samples partition the list", arguments: [1, 2, 3, 10, 20])
  func partitionsList(every: Int) {
    let list = Array(0..<12)
    let samples = (0..<every).map { Sample(every: every, from: $0).select(list) }
    #expect(samples.flatMap { $0 }.sorted() == list)
    #expect(Sample(every: 5, from: 1).select(list) == [1, 6, 11])
  }
}
