import Linearizability

/// `:read`, `:write` and `:cas` on one register, or on one register per key.
///
/// A key is either the `:key` field or the first element of a `[key value]` tuple. Register values must be scalars,
/// which is what distinguishes the tuple `[0 [1 2]]` from the `:cas` pair `[1 2]`.
struct RegisterWorkload {
  /// The choices that a history file doesn't record.
  struct Semantics: Equatable {
    /// The value of every register before the first operation, if the user specified one.
    var initial: EDN?
    /// Whether a failed `:cas` shows that the register held a different value.
    var strictCAS = false
    /// Whether a read of nil is compatible with any value, as in Knossos.
    var ignoresNilReads = false
  }

  /// An operation with its keys and values numbered.
  private struct Operation {
    let key: Int
    let input: RegisterModel.Input
    var outcome = Schedule.Outcome<RegisterModel.Output>.pending
  }

  private enum Addressing: String {
    case single = "no key"
    case tuple = "a [key value] tuple"
    case field = "a :key field"
  }

  private let schedule: Schedule
  private var operations: [Operation] = []
  private var keys = Numbering()
  private var values = Numbering()
  /// How the first operation names its register. All others must do the same.
  private var addressing: (style: Addressing, line: Int)?

  var count: Int { operations.count }
  var isKeyed: Bool { (addressing?.style ?? .single) != .single }

  init(_ schedule: Schedule) throws(HistoryParseError) {
    self.schedule = schedule
    for recorded in schedule.operations {
      var operation = try atLine(recorded.invocation.line) { () throws(LineError) in try parse(recorded) }
      if let completion = recorded.completion {
        operation.outcome = try atLine(completion.line) { () throws(LineError) in
          try outcome(of: recorded, completion)
        }
      }
      operations.append(operation)
    }
  }

  // MARK: Histories

  func singleHistory(_ semantics: Semantics) -> (History<RegisterModel>, RegisterModel) {
    (schedule.history(input: { operations[$0].input }, outcome: { outcome(of: $0, semantics) }), model(semantics))
  }

  func keyedHistory(_ semantics: Semantics) -> (History<KeyedRegisterModel>, KeyedRegisterModel) {
    let history: History<KeyedRegisterModel> = schedule.history(
      input: { .init(key: operations[$0].key, operation: operations[$0].input) },
      outcome: { outcome(of: $0, semantics) })
    return (history, KeyedRegisterModel(register: model(semantics), keyLabels: keys.all.map(\.description)))
  }

  private func model(_ semantics: Semantics) -> RegisterModel {
    var values = values
    let initial = values.number(of: semantics.initial ?? .nil)
    return RegisterModel(initial: initial, labels: values.all.map { $0 == .nil ? "nothing" : $0.description })
  }

  private func outcome(of index: Int, _ semantics: Semantics) -> Schedule.Outcome<RegisterModel.Output> {
    switch operations[index].outcome {
    case .answered(.failed) where !semantics.strictCAS: .withdrawn
    case .answered where semantics.ignoresNilReads && isNilRead(index): .withdrawn
    case let outcome: outcome
    }
  }

  // MARK: Observations

  func isNilRead(_ index: Int) -> Bool { operations[index].input == .read && observedValue(index) == .nil }

  /// The value that an operation observed, if that could have been the register's initial value: some operation that
  /// was invoked before the register's first completed update observed it too.
  func possibleInitialValue(observedBy index: Int) -> EDN? {
    guard let value = observedValue(index) else { return nil }
    var firstUpdate = Int.max
    for other in operations.indices where operations[other].key == operations[index].key {
      guard schedule.operations[other].invocation.line <= firstUpdate else { break }
      if observedValue(other) == value { return value }
      if case .answered(.done) = operations[other].outcome, let completion = schedule.operations[other].completion {
        firstUpdate = min(firstUpdate, completion.line)
      }
    }
    return nil
  }

  private func observedValue(_ index: Int) -> EDN? {
    switch (operations[index].input, operations[index].outcome) {
    case (.read, .answered(.number(let value?))), (.compareAndSwap(let value, _), .answered(.done)): values.all[value]
    default: nil
    }
  }

  // MARK: Parsing

  private mutating func parse(_ recorded: Schedule.Operation) throws(LineError) -> Operation {
    let event = recorded.invocation
    // A read without a result constrains nothing, so its key doesn't matter.
    if event.function == .read, recorded.completion?.kind != .ok, event.key == .nil, event.value?.pair == nil {
      return Operation(key: keys.number(of: .nil), input: .read)
    }
    let (style, name, argument) = Self.address(of: event)
    if let addressing, addressing.style != style {
      throw LineError(
        ":\(event.function) \(event.value ?? .nil) has \(style.rawValue), but line \(addressing.line) has "
          + "\(addressing.style.rawValue); give all operations a key or none, and use scalars as register values")
    }
    addressing = addressing ?? (style, event.line)
    guard Self.isKey(name) else { throw LineError("the key is \(name); expected a scalar or a vector of scalars") }
    let key = keys.number(of: name)
    if event.function == .read { return Operation(key: key, input: .read) }
    guard let argument else { throw LineError(":value is missing; :\(event.function) needs one") }
    if event.function == .write { return Operation(key: key, input: .write(try number(of: argument))) }
    guard let (old, new) = argument.pair else {
      throw LineError(":cas needs a pair such as [1 2], or [key [1 2]], found \(event.value ?? .nil)")
    }
    return Operation(key: key, input: .compareAndSwap(try number(of: old), try number(of: new)))
  }

  private static func address(of event: Event) -> (Addressing, key: EDN, argument: EDN?) {
    if event.key != .nil { return (.field, event.key, event.value) }
    guard let (key, argument) = event.value?.pair, event.function != .cas || argument.pair != nil else {
      return (.single, .nil, event.value)
    }
    return (.tuple, key, argument)
  }

  private static func isKey(_ key: EDN) -> Bool {
    if case .vector(let parts) = key { parts.allSatisfy(\.isScalar) } else { key.isScalar }
  }

  private mutating func outcome(
    of recorded: Schedule.Operation, _ completion: Event
  ) throws(LineError) -> Schedule.Outcome<RegisterModel.Output> {
    let invocation = recorded.invocation
    if completion.kind == .info { return .pending }
    if completion.kind == .fail, invocation.function != .cas { return .withdrawn }
    if completion.key != .nil, completion.key != invocation.key {
      throw recorded.mismatch(completion.key, invocation.key)
    }
    if invocation.function == .read { return .answered(.number(try number(of: try result(of: recorded, completion)))) }
    // Old logs put the reason for a failure in the value column.
    if completion.kind == .fail, completion.value?.keyword != nil || completion.value == .nil { return .withdrawn }
    if let value = completion.value, value != invocation.value {
      throw recorded.mismatch(value, invocation.value ?? .nil)
    }
    if completion.kind == .ok { return .answered(.done) }
    return Self.isFailedComparison(invocation, error: completion.error) ? .answered(.failed) : .withdrawn
  }

  private func result(of read: Schedule.Operation, _ completion: Event) throws(LineError) -> EDN {
    let value = completion.value ?? .nil
    guard addressing?.style == .tuple else { return value }
    guard let (key, result) = value.pair, key == read.invocation.value?.pair?.first else {
      throw read.mismatch(value, read.invocation.value ?? .nil)
    }
    return result
  }

  /// Whether a failed `:cas` reports no error, or one that Maelstrom uses for a comparison that didn't hold.
  private static func isFailedComparison(_ invocation: Event, error: EDN) -> Bool {
    let name = if case .vector(let parts) = error { parts.first } else { error }
    if name == .keyword("key-does-not-exist") { return address(of: invocation).argument?.pair?.first != .nil }
    return error == .nil || name == .keyword("precondition-failed")
  }

  private mutating func number(of value: EDN) throws(LineError) -> Int {
    guard value.isScalar else {
      throw LineError(
        "a register cannot store \(value); expected a number, string, keyword, Boolean or nil"
          + (value.pair == nil || isKeyed ? "" : ", or a [key value] tuple in the invocation too"))
    }
    return values.number(of: value)
  }
}

/// Numbers distinct values from 0, in order of appearance.
private struct Numbering {
  private(set) var all: [EDN] = []
  private var numbers: [EDN: Int] = [:]

  mutating func number(of value: EDN) -> Int {
    if let number = numbers[value] { return number }
    numbers[value] = all.count
    all.append(value)
    return all.count - 1
  }
}
