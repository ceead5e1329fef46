import TestTraits
import Testing
import Vocabulary

@testable import Simulator

@Suite("The event queue", .deadline)
struct EventQueueTests {
  /// A message in flight, identified by its number.
  private func envelope(_ number: Int) -> Envelope {
    Envelope(number: number, sender: 1, receiver: 2, message: .emptyHeartbeat())
  }

  @Test("events are ordered by time, and then by scheduling order", arguments: 1...20)
  func order(seed: UInt64) {
    var random = Random(seed: seed)
    var queue = EventQueue()
    var expected: [(time: Int64, number: Int)] = []
    for number in 0..<400 {
      let time = random.number(in: 0...40)
      queue.schedule(.arrival(envelope(number)), at: Instant(nanoseconds: time))
      expected.append((time, number))
      if random.chance(0.3) {
        let next = expected.enumerated().min { ($0.1.time, $0.0) < ($1.1.time, $1.0) }
        #expect(queue.nextTime?.nanoseconds == next?.element.time)
        let event = queue.takeNext()
        #expect(event == next.map { .arrival(envelope($0.element.number)) })
        if let next { expected.remove(at: next.offset) }
      }
    }
    for (_, number) in expected.sorted(by: { ($0.time, $0.number) < ($1.time, $1.number) }) {
      let event = queue.takeNext()
      #expect(event == .arrival(envelope(number)))
    }
    #expect(queue.nextTime == nil)
  }

  @Test("canceling a message removes only that message")
  func cancel() {
    var queue = EventQueue()
    for number in 0..<5 { queue.schedule(.arrival(envelope(number)), at: Instant(nanoseconds: Int64(number))) }
    let wasCanceled = (queue.cancel(.arrival(envelope(2))), queue.cancel(.arrival(envelope(2))))
    #expect(wasCanceled == (true, false))
    queue.schedule(.timer(0, of: 1), at: Instant(nanoseconds: 9))
    #expect(queue.envelopes.map(\.number) == [0, 1, 3, 4])
    let events = (0..<6).map { _ in queue.takeNext() }
    #expect(events.compactMap { $0 }.count == 5)
    #expect(events.last == .timer(0, of: 1))
  }

  @Test("the random number generator matches SplitMix64")
  func splitMix() {
    var random = Random(seed: 0)
    let numbers = (0..<3).map { _ in random.next() }
    #expect(numbers == [0xE220_A839_7B1D_CDAF, 0x6E78_9E6A_A1B9_65F4, 0x06C4_5D18_8009_454F])
  }

  @Test("random values stay within their range and include its bounds")
  func bounds() {
    var random = Random(seed: 5)
    let draws = Set((0..<1000).map { _ in random.number(in: -2...3) })
    #expect(draws == Set(-2...3))
    let drawsBelowOne = Set((0..<100).map { _ in random.below(1) })
    #expect(drawsBelowOne == [0])
    let chances = (random.chance(0), random.chance(1))
    #expect(chances == (false, true))
    let elementOfEmptyArray = random.element(of: [Int]())
    #expect(elementOfEmptyArray == nil)
  }
}
