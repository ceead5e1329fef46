import Linearizability

/// The checker's verdict on a history.
struct HistoryResult {
  enum Verdict: String {
    case linearizable
    case notLinearizable = "not-linearizable"
    case unknown
  }

  /// A violation's explanation and diagrams.
  struct Violation {
    /// The index of the operation whose result can't be explained.
    let operation: Int?
    let explanation: String
    let timeline: String
    /// The calls as a recording for the viewer; see `Notes/development/recording-format.md`.
    let recording: CallRecording
  }

  let verdict: Verdict
  /// The number of operations in the history.
  let operations: Int
  /// The time spent in the checker, including checks under other assumptions.
  private(set) var time: Duration
  /// The reason for an unknown verdict.
  private(set) var reason: String?
  private(set) var violation: Violation?
  /// The assumptions that the verdict depends on.
  private(set) var notes: [String] = []

  /// Checks a history with these options.
  init(_ history: RecordedHistory, _ options: Options) {
    switch history.workload {
    case .register(let workload):
      self.init(workload, options.semantics, options)
      if history.isCollection, !workload.isKeyed { retryFromZero(workload, options) }
      noteAssumptions(workload, options)
    case .keyValue(let history):
      self.init(history, KeyValueModel(partitionsByKey: !options.isUnpartitioned), options)
      if options.semantics.initial != nil || options.semantics.ignoresNilReads {
        notes.append("--initial and --ignore-nil-reads apply only to registers, and had no effect")
      }
    }
    notes = history.notes + notes
  }

  private init(
    _ workload: RegisterWorkload, _ semantics: RegisterWorkload.Semantics, _ options: Options, spent: Duration = .zero
  ) {
    if workload.isKeyed {
      let (history, model) = workload.keyedHistory(semantics)
      self.init(history, model, options, spent: spent)
    } else {
      let (history, model) = workload.singleHistory(semantics)
      self.init(history, model, options, spent: spent)
    }
  }

  /// - Parameter spent: the time that earlier checks of this history took. It counts toward the time limit.
  private init<Model>(_ history: History<Model>, _ model: Model, _ options: Options, spent: Duration = .zero) {
    let clock = ContinuousClock()
    let start = clock.now - spent
    // A time limit replaces the step limit.
    var bounds = Bounds(
      steps: options.seconds == nil ? nil : .max, deadline: options.seconds.map { start + .seconds($0) })
    if let mebibytes = options.mebibytes { bounds.bytes = mebibytes << 20 }
    let outcome = LinearizabilityChecker(model, bounds: bounds, isSplitting: !options.isUnpartitioned).check(history)
    time = clock.now - start
    operations = history.operations.count
    switch outcome {
    case .linearizable: verdict = .linearizable
    case .unknown(let message):
      verdict = .unknown
      reason = message
    case .notLinearizable(let counterexample):
      verdict = .notLinearizable
      violation = Violation(
        operation: history.operations.firstIndex { $0.response == counterexample.moment },
        explanation: counterexample.description,
        timeline: counterexample.timeline(), recording: CallRecording(of: counterexample))
    }
  }

  // MARK: Assumptions

  /// Knossos starts a register at nil by default but at 0 for its example files, so its format allows either.
  private mutating func retryFromZero(_ workload: RegisterWorkload, _ options: Options) {
    guard verdict == .notLinearizable, options.semantics.initial == nil else { return }
    var retry = recheck(workload, options) { $0.initial = .integer(0) }
    guard retry.verdict != .notLinearizable else { return }
    retry.notes = ["this assumes that the register starts at 0; with --initial nil the history is not linearizable"]
    self = retry
  }

  /// Reports when a violation would disappear under another common reading of the file.
  private mutating func noteAssumptions(_ workload: RegisterWorkload, _ options: Options) {
    guard let operation = violation?.operation else { return }
    if workload.isNilRead(operation), recheck(workload, options, { $0.ignoresNilReads = true }).verdict == .linearizable
    {
      notes.append(
        "this assumes that a read of nil saw an empty register; with --ignore-nil-reads, which follows Knossos, "
          + "the history is linearizable")
    }
    if options.semantics.initial == nil, let value = workload.possibleInitialValue(observedBy: operation),
      value != .nil, recheck(workload, options, { $0.initial = value }).verdict == .linearizable
    {
      let argument = value.description.contains("\"") ? "'\(value)'" : "\(value)"
      notes.append("this assumes that registers start at nil; with --initial \(argument) the history is linearizable")
    }
  }

  private mutating func recheck(
    _ workload: RegisterWorkload, _ options: Options, _ change: (inout RegisterWorkload.Semantics) -> Void
  ) -> HistoryResult {
    var semantics = options.semantics
    change(&semantics)
    let other = HistoryResult(workload, semantics, options, spent: time)
    time = other.time
    return other
  }
}
