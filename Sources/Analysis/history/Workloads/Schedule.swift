import Console
import Linearizability

/// A file's operations, each paired with its completion, and the order of their events.
struct Schedule {
  struct Operation {
    let client: Int
    let invocation: Event
    /// Nil if the file ends first.
    var completion: Event?
  }

  /// What a completion means for a model.
  enum Outcome<Output> {
    case answered(Output)
    /// The operation did not take place.
    case withdrawn
    /// The operation may take effect at any later time, or never.
    case pending
  }

  private(set) var operations: [Operation] = []
  private(set) var notes: [String] = []
  /// An index into `operations` for each event: the first occurrence is the invocation, the second the completion.
  private var order: [Int] = []

  init(_ events: [Event]) throws(HistoryParseError) {
    let clientIDs = numberNamedProcesses(in: events)
    var open: [Int: Int] = [:]
    var skipped = 0
    for event in events {
      let client = if case .integer(let number) = event.process { number } else { clientIDs[event.process] ?? 0 }
      guard client >= 0 else {
        skipped += 1
        continue
      }
      try atLine(event.line) { () throws(LineError) in
        if event.kind == .invoke {
          open[client] = try invoke(event, by: client, during: open[client])
        } else {
          try complete(open.removeValue(forKey: client), with: event)
        }
      }
    }
    if skipped > 0 { notes.append("skipped \(counted(skipped, "event")) with a negative process number") }
  }

  /// Builds the history for a model from the input and outcome of each operation, given by its index.
  func history<Model>(
    input: (Int) -> Model.Input, outcome: (Int) -> Outcome<Model.Output>
  ) -> History<Model> {
    var history = History<Model>()
    for index in order {
      guard index < history.operations.count else {
        _ = history.call(input(index), by: operations[index].client)
        continue
      }
      switch outcome(index) {
      case .answered(let output): history.finish(index, with: output)
      case .withdrawn: history.withdraw(index)
      case .pending: break
      }
    }
    return history
  }

  /// The checker identifies clients by number, so each named process gets the lowest unused one.
  private mutating func numberNamedProcesses(in events: [Event]) -> [EDN: Int] {
    guard events.contains(where: { !$0.process.isProcessNumber }) else { return [:] }
    let processes = Set(events.map(\.process))
    var numbers: [EDN: Int] = [:]
    var labels: [String] = []
    var next = 0
    for event in events where !event.process.isProcessNumber && numbers[event.process] == nil {
      while processes.contains(.integer(next)) { next += 1 }
      numbers[event.process] = next
      labels.append("\(event.process) (C\(next))")
      next += 1
    }
    notes.append("named processes were checked as clients: \(labels.joined(separator: ", "))")
    return numbers
  }

  private mutating func invoke(_ event: Event, by client: Int, during open: Int?) throws(LineError) -> Int {
    if let open {
      throw LineError(
        "process \(event.process) invokes again before its operation from line \(operations[open].invocation.line) "
          + "completes; restore the missing completion, or give each client its own number")
    }
    if let first = operations.first?.invocation, first.function.isForRegister != event.function.isForRegister {
      throw LineError(
        ":\(event.function) cannot be checked together with the :\(first.function) on line \(first.line); "
          + "use either :read, :write and :cas, or :get, :put and :append")
    }
    order.append(operations.count)
    operations.append(Operation(client: client, invocation: event))
    return operations.count - 1
  }

  private mutating func complete(_ index: Int?, with event: Event) throws(LineError) {
    guard let index else {
      throw LineError("process \(event.process) has a completion without an invocation; is a line missing?")
    }
    let invocation = operations[index].invocation
    guard invocation.function == event.function else {
      throw LineError(
        "process \(event.process) completes :\(event.function) but invoked :\(invocation.function) on line "
          + "\(invocation.line); is a line missing?")
    }
    operations[index].completion = event
    order.append(index)
  }
}

extension Schedule.Operation {
  /// The error for a completion that doesn't repeat the arguments of its invocation.
  func mismatch(_ found: EDN, _ expected: EDN) -> LineError {
    LineError(
      "process \(invocation.process) completes with \(found) but invoked with \(expected) on line \(invocation.line)")
  }
}
