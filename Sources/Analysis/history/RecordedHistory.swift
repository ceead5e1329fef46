import Linearizability

/// A history from a file. Its functions determine the workload.
struct RecordedHistory {
  enum Workload {
    case register(RegisterWorkload)
    case keyValue(History<KeyValueModel>)
  }

  let workload: Workload
  /// Whether one vector or list encloses the events, as in Knossos's files.
  let isCollection: Bool
  /// Anything about the file that may affect the verdict.
  private(set) var notes: [String]

  init(_ text: String) throws(HistoryParseError) {
    let log = try EventLog.read(text)
    let schedule = try Schedule(log.events)
    isCollection = log.isCollection
    notes = log.notes + schedule.notes
    if schedule.operations.isEmpty {
      // Only a closing bracket proves that the file is complete and really has no operations.
      guard isCollection else {
        throw HistoryParseError(line: 1, message: "no client invokes an operation in this file")
      }
      notes.append("the history has no client operations, so there was nothing to check")
    }
    workload =
      schedule.operations.first?.invocation.function.isForRegister == false
      ? .keyValue(try KeyValueWorkload.history(of: schedule)) : .register(try RegisterWorkload(schedule))
  }

  /// The number of operations that clients have invoked.
  var count: Int {
    switch workload {
    case .register(let workload): workload.count
    case .keyValue(let history): history.operations.count
    }
  }
}
