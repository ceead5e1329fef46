import Linearizability
import TestTraits
import Testing

/// Hand-written histories with known verdicts. In `.call(1, …)`, client 1 invokes an operation, and in `.end(1, …)` the
/// operation returns. After `.lose(1)`, it may take effect at any later time, or never. `.end(1, nil)` withdraws it,
/// which means that it has no effect.
@Suite("Linearizability: small histories", .deadline)
struct SmallHistoryTests {
  typealias RegisterEvent = Event<RegisterModel>

  static let registerCases: [(name: String, events: [RegisterEvent], isLinearizable: Bool)] = [
    ("an empty history", [], true),
    ("a call without a response", [.call(1, .write(1))], true),
    ("an initial read of nil", [.call(1, .read), .end(1, .number(nil))], true),
    ("an initial read of an unwritten value", [.call(1, .read), .end(1, .number(1))], false),
    ("a write and a read", [.call(1, .write(1)), .end(1, .done), .call(1, .read), .end(1, .number(1))], true),
    ("a stale read", [.call(1, .write(1)), .end(1, .done), .call(2, .read), .end(2, .number(nil))], false),
    (
      "reads during a write return the old value, then the new value",
      [
        .call(1, .write(1)), .call(2, .read), .end(2, .number(nil)), .call(2, .read), .end(2, .number(1)),
        .end(1, .done),
      ], true
    ),
    (
      "reads during a write return the new value, then the old value",
      [
        .call(1, .write(1)), .call(2, .read), .end(2, .number(1)), .call(2, .read), .end(2, .number(nil)),
        .end(1, .done),
      ], false
    ),
    (
      "concurrent writes in reverse invocation order",
      [.call(1, .write(1)), .call(2, .write(2)), .end(1, .done), .end(2, .done), .call(3, .read), .end(3, .number(1))],
      true
    ),
    (
      "concurrent writes in invocation order",
      [.call(1, .write(1)), .call(2, .write(2)), .end(1, .done), .end(2, .done), .call(3, .read), .end(3, .number(2))],
      true
    ),
    (
      "concurrent writes in both orders",
      [
        .call(1, .write(1)), .call(2, .write(2)), .end(1, .done), .end(2, .done), .call(3, .read),
        .end(3, .number(1)), .call(3, .read), .end(3, .number(2)),
      ], false
    ),
    (
      "two successful swaps from the same value",
      [
        .call(1, .write(1)), .end(1, .done), .call(1, .compareAndSwap(1, 2)), .call(2, .compareAndSwap(1, 3)),
        .end(1, .done), .end(2, .done),
      ], false
    ),
    (
      "a swap that fails although the value matches",
      [.call(1, .write(1)), .end(1, .done), .call(1, .compareAndSwap(1, 2)), .end(1, .failed)], false
    ),
    ("a write that returns a number", [.call(1, .write(1)), .end(1, .number(1))], false),
    ("a read that returns no result", [.call(1, .read), .end(1, .done)], false),
  ]

  static let lostOperationCases: [(name: String, events: [RegisterEvent], isLinearizable: Bool)] = [
    (
      "a lost write never happens",
      [.call(1, .write(1)), .lose(1), .call(2, .read), .end(2, .number(nil)), .call(2, .read), .end(2, .number(nil))],
      true
    ),
    (
      "a lost write happens late",
      [.call(1, .write(1)), .lose(1), .call(2, .read), .end(2, .number(nil)), .call(2, .read), .end(2, .number(1))],
      true
    ),
    (
      "a lost write happens late, after another",
      [
        .call(1, .write(1)), .lose(1), .call(2, .write(2)), .end(2, .done), .call(2, .read), .end(2, .number(2)),
        .call(2, .read), .end(2, .number(1)),
      ], true
    ),
    (
      "a lost write happens twice",
      [
        .call(1, .write(1)), .lose(1), .call(2, .read), .end(2, .number(1)), .call(2, .write(2)), .end(2, .done),
        .call(2, .read), .end(2, .number(1)),
      ], false
    ),
    (
      "a lost write happens before it is called",
      [.call(2, .read), .end(2, .number(1)), .call(1, .write(1)), .lose(1)], false
    ),
    (
      "two lost writes of the same number happen one after the other",
      [
        .call(1, .write(1)), .lose(1), .call(3, .write(1)), .lose(3), .call(2, .read), .end(2, .number(1)),
        .call(2, .write(2)), .end(2, .done), .call(2, .read), .end(2, .number(1)),
      ], true
    ),
    (
      "two lost operations explain a read, and the first is needed later",
      [
        .call(0, .write(0)), .end(0, .done), .call(1, .write(1)), .lose(1), .call(2, .compareAndSwap(0, 1)), .lose(2),
        .call(0, .read), .end(0, .number(1)), .call(0, .write(2)), .end(0, .done), .call(0, .read), .end(0, .number(1)),
      ], true
    ),
    (
      "two lost operations explain a read, and the second is needed later",
      [
        .call(0, .write(0)), .end(0, .done), .call(1, .compareAndSwap(0, 1)), .lose(1), .call(2, .write(1)), .lose(2),
        .call(0, .read), .end(0, .number(1)), .call(0, .write(2)), .end(0, .done), .call(0, .read), .end(0, .number(1)),
      ], true
    ),
    ("a lost read", [.call(1, .read), .lose(1), .call(2, .read), .end(2, .number(nil))], true),
    (
      "a lost swap happens late",
      [
        .call(1, .compareAndSwap(1, 2)), .lose(1), .call(2, .write(1)), .end(2, .done), .call(2, .read),
        .end(2, .number(1)), .call(2, .read), .end(2, .number(2)),
      ], true
    ),
    (
      "a lost swap from a value that is never written",
      [
        .call(1, .compareAndSwap(3, 2)), .lose(1), .call(2, .write(1)), .end(2, .done), .call(2, .read),
        .end(2, .number(2)),
      ],
      false
    ),
    (
      "a withdrawn write is not read",
      [.call(1, .write(1)), .call(2, .read), .end(1, nil), .end(2, .number(1))], false
    ),
    (
      "a withdrawn write makes no difference",
      [.call(1, .write(1)), .end(1, nil), .call(2, .read), .end(2, .number(nil))], true
    ),
  ]

  @Test("register histories get the expected verdicts")
  func registers() {
    for (name, events, isLinearizable) in Self.registerCases + Self.lostOperationCases {
      #expect(LinearizabilityChecker(RegisterModel()).isLinearizable(History(events)) == isLinearizable, "\(name)")
    }
  }

  typealias StoreEvent = Event<KeyValueModel>

  static let storeCases: [(name: String, events: [StoreEvent], isLinearizable: Bool)] = [
    (
      "two updates that both succeed from the same value",
      [
        .call(1, .get("x")), .end(1, .value(nil)), .call(2, .get("x")), .end(2, .value(nil)),
        .call(1, .compareAndSwap("x", nil, "1")), .call(2, .compareAndSwap("x", nil, "2")),
        .end(1, .swapped(true)), .end(2, .swapped(true)),
      ], false
    ),
    (
      "an update that is refused",
      [
        .call(1, .compareAndSwap("x", nil, "1")), .call(2, .compareAndSwap("x", nil, "2")), .end(1, .swapped(true)),
        .end(2, .swapped(false)), .call(1, .get("x")), .end(1, .value("1")),
      ], true
    ),
    (
      "two reads disagree on the order of appends",
      [
        .call(1, .append("x", "1")), .call(2, .append("x", "2")), .call(3, .get("x")), .end(3, .value("1")),
        .end(1, .done), .end(2, .done), .call(3, .get("x")), .end(3, .value("21")),
      ], false
    ),
    (
      "a read between two appends",
      [
        .call(1, .append("x", "1")), .call(2, .append("x", "2")), .call(3, .get("x")), .end(3, .value("2")),
        .end(1, .done), .end(2, .done), .call(3, .get("x")), .end(3, .value("21")),
      ], true
    ),
    (
      "a key that is deleted and one that is not",
      [
        .call(1, .put("x", "1")), .end(1, .done), .call(1, .put("y", "")), .end(1, .done), .call(1, .delete("x")),
        .end(1, .done), .call(1, .get("x")), .end(1, .value(nil)), .call(1, .get("y")), .end(1, .value("")),
      ], true
    ),
    ("a put that returns a value", [.call(1, .put("x", "1")), .end(1, .value("1"))], false),
    ("a get that returns no result", [.call(1, .get("x")), .end(1, .done)], false),
    (
      "a stale read among operations on another key",
      [
        .call(1, .put("x", "1")), .end(1, .done), .call(2, .get("y")), .end(2, .value(nil)), .call(1, .put("y", "1")),
        .call(2, .get("y")), .end(2, .value("1")), .end(1, .done), .call(2, .get("x")), .end(2, .value(nil)),
      ], false
    ),
  ]

  @Test("store histories get the expected verdicts, with or without partitioning by key")
  func stores() {
    for (name, events, isLinearizable) in Self.storeCases {
      // The checker searches each key separately only if both flags are true.
      for (isSplitting, partitionsByKey) in [(true, true), (false, true), (true, false)] {
        let checker = LinearizabilityChecker(KeyValueModel(partitionsByKey: partitionsByKey), isSplitting: isSplitting)
        #expect(checker.isLinearizable(History(events)) == isLinearizable, "\(name) \(isSplitting) \(partitionsByKey)")
      }
    }
  }

  typealias CounterEvent = Event<CounterModel>

  static let counterCases: [(name: String, events: [CounterEvent], isLinearizable: Bool)] = [
    (
      "a lost increment happens before a completed one",
      [.call(1, .increment), .call(2, .increment), .lose(2), .end(1, 2), .call(1, .read), .end(1, 2)], true
    ),
    (
      "a lost increment happens after a completed one",
      [.call(1, .increment), .call(2, .increment), .lose(2), .end(1, 1), .call(1, .read), .end(1, 2)], true
    ),
    (
      "a lost increment happens twice",
      [.call(1, .increment), .call(2, .increment), .lose(2), .end(1, 2), .call(1, .read), .end(1, 3)], false
    ),
    (
      "concurrent increments",
      [.call(1, .increment), .call(2, .increment), .call(3, .increment), .end(1, 3), .end(2, 2), .end(3, 1)], true
    ),
    (
      "increments that contradict real-time order",
      [.call(1, .increment), .call(2, .increment), .end(1, 2), .call(3, .increment), .end(2, 3), .end(3, 1)], false
    ),
  ]

  @Test("counter histories get the expected verdicts")
  func counters() {
    for (name, events, isLinearizable) in Self.counterCases {
      #expect(LinearizabilityChecker(CounterModel()).isLinearizable(History(events)) == isLinearizable, "\(name)")
    }
  }
}
