import Vocabulary

/// A scheduled event in a simulation. The large cases are indirect, which makes an event cheap to move.
enum Event: Hashable, Sendable {
  /// A message arrives.
  indirect case arrival(Envelope)
  /// A client request or a server response arrives.
  indirect case clientArrival(ClientEnvelope)
  /// The timer in this slot may have expired.
  case timer(Int, of: ServerID)
  /// A client's retry timer may have expired.
  case retry(ClientID)
  /// A paused server resumes.
  case resumption(of: ServerID)
  /// A state machine finishes its current task.
  case work(of: ServerID)
  /// A state machine has taken a snapshot.
  indirect case snapshot(through: Index, [UInt8], of: ServerID)
}

extension Event {
  /// Returns whether this server handles the event. Such events are deferred while the server is paused.
  func isHandled(by id: ServerID) -> Bool {
    switch self {
    case .arrival(let envelope): envelope.receiver == id
    case .clientArrival(let envelope): if case .request = envelope.content { envelope.server == id } else { false }
    case .timer(_, let server), .snapshot(_, _, let server): server == id
    case .retry, .resumption, .work: false
    }
  }
}

/// A priority queue of scheduled events. Events with the same time are processed in the order they were scheduled.
///
/// The binary heap contains only small keys. The events stay in fixed slots.
struct EventQueue: Hashable, Sendable {
  private struct Key: Hashable, Sendable {
    let time: Instant
    let sequence: UInt64
    let slot: Int

    func precedes(_ other: Key) -> Bool {
      time == other.time ? sequence < other.sequence : time < other.time
    }
  }

  private var heap: [Key] = []
  private var slots: [Event?] = []
  private var freeSlots: [Int] = []
  private var nextSequence: UInt64 = 0

  /// The time of the next event, or nil if the queue is empty.
  var nextTime: Instant? { heap.first?.time }

  mutating func schedule(_ event: Event, at time: Instant) {
    let slot: Int
    if let free = freeSlots.popLast() {
      slot = free
      slots[slot] = event
    } else {
      slot = slots.count
      slots.append(event)
    }
    heap.append(Key(time: time, sequence: nextSequence, slot: slot))
    nextSequence += 1
    siftUp(heap.count - 1)
  }

  /// Removes and returns the next event. Returns nil if that event was canceled or the queue is empty.
  mutating func takeNext() -> Event? {
    guard let slot = heap.first?.slot else { return nil }
    let last = heap.removeLast()
    if !heap.isEmpty { siftDown(last) }
    freeSlots.append(slot)
    return slots[slot].take()
  }

  /// The messages in flight between servers, in the order they were sent.
  var envelopes: [Envelope] {
    slots.compactMap { if case .arrival(let envelope)? = $0 { envelope } else { nil } }
      .sorted { $0.number < $1.number }
  }

  /// The messages in flight between clients and servers, in the order they were sent.
  var clientEnvelopes: [ClientEnvelope] {
    slots.compactMap { if case .clientArrival(let envelope)? = $0 { envelope } else { nil } }
      .sorted { $0.number < $1.number }
  }

  /// Cancels the arrival of one copy of a message. Returns false if the message is not in flight.
  mutating func cancel(_ arrival: Event) -> Bool {
    // The slot is freed only when its key leaves the heap. Otherwise the stale key could refer to another event.
    guard let slot = slots.firstIndex(of: arrival) else { return false }
    slots[slot] = nil
    return true
  }

  /// Moves a server's events from `time` to `later`. They keep their order, and precede any events that are scheduled
  /// for `later` after this call.
  mutating func postpone(from time: Instant, to later: Instant, of id: ServerID) {
    let keys = heap.filter { $0.time == time && slots[$0.slot]?.isHandled(by: id) == true }
    for key in keys.sorted(by: { $0.precedes($1) }) {
      guard let event = slots[key.slot] else { continue }
      slots[key.slot] = nil
      schedule(event, at: later)
    }
  }

  private mutating func siftUp(_ start: Int) {
    var child = start
    let key = heap[child]
    while child > 0 {
      let parent = (child - 1) / 2
      guard key.precedes(heap[parent]) else { break }
      heap[child] = heap[parent]
      child = parent
    }
    heap[child] = key
  }

  /// Inserts the key at the root and sifts it down.
  private mutating func siftDown(_ key: Key) {
    var parent = 0
    let count = heap.count
    while true {
      var child = 2 * parent + 1
      guard child < count else { break }
      if child + 1 < count, heap[child + 1].precedes(heap[child]) { child += 1 }
      guard heap[child].precedes(key) else { break }
      heap[parent] = heap[child]
      parent = child
    }
    heap[parent] = key
  }
}
