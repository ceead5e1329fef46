// The Linearizability module checks whether a concurrent history of client operations is linearizable. It is
// independent of Raft and of the simulator.
//
// The caller records invocations and responses in a `History`, and describes the service with a `SequentialModel`, such
// as `KeyValueModel` or `RegisterModel`. `LinearizabilityChecker` splits the history into independent partitions and
// runs a `Search` on each, within the resource limits in `Bounds`. If no linearization exists, the checker returns a
// `Counterexample`, which can be printed as a timeline.
//
// Start with SequentialModel.swift for the definitions, then read this file and Search.swift.

/// Decides whether a history is linearizable.
public struct LinearizabilityChecker<Model: SequentialModel>: Sendable {
  /// The result of a check.
  public enum Verdict: Sendable {
    /// Some order of the operations explains every output.
    case linearizable
    /// No such order exists, as this prefix of the history shows.
    case notLinearizable(Counterexample<Model>)
    /// The search stopped without a result. The string gives the reason.
    case unknown(String)
  }

  private let model: Model
  private let options: CheckOptions

  /// Creates a checker for histories of the given model.
  ///
  /// - Parameter isSplitting: whether to search each partition separately.
  public init(_ model: Model, bounds: Bounds = Bounds(), isSplitting: Bool = true) {
    self.init(model, CheckOptions(bounds: bounds, isSplitting: isSplitting))
  }

  init(_ model: Model, _ options: CheckOptions) {
    self.model = model
    self.options = options
  }

  /// Checks a history. If several partitions are not linearizable, the counterexample comes from the partition that
  /// fails earliest.
  public func check(_ history: History<Model>) -> Verdict { model.check(history, options) }
}

/// The options of a check.
public struct CheckOptions: Sendable {
  let bounds: Bounds
  let isSplitting: Bool
  /// The number of steps before a search enables look-ahead, or nil for a default that grows with the number of
  /// operations. Most searches finish sooner, and look-ahead would cost more than they do.
  var stepsBeforeLookahead: Int?

  var withoutLookahead: CheckOptions {
    CheckOptions(bounds: bounds, isSplitting: isSplitting, stepsBeforeLookahead: .max)
  }
}

extension SequentialModel {
  /// Checks a history.
  public func check(_ history: History<Self>, _ options: CheckOptions) -> LinearizabilityChecker<Self>.Verdict {
    var check = Check(history, of: self, options)
    return check.verdict()
  }
}

/// The state of a check in progress.
///
/// Partitions are searched in rounds, and each round allows every undecided search four times as many steps as the
/// previous one. A hard partition therefore cannot block an easy one, and the order of the partitions matters little.
private struct Check<Model: SequentialModel> {
  private let model: Model
  private let options: CheckOptions
  /// The operations of each partition.
  private let partitions: [[History<Model>.Operation]]
  /// Whether each partition is known to be linearizable.
  private var isLinearizable: [Bool]
  /// The total number of steps taken so far.
  private var stepsTaken = 0
  private let maxSteps: Int
  private var stepsLeft: Int { maxSteps - stepsTaken }

  /// The searches that are undecided after a round.
  private var paused: [(partition: Int, search: PartitionSearch<Model>)] = []
  private var pausedBytes = 0

  private static var stepsInFirstRound: Int { 1000 }

  init(_ history: History<Model>, of model: Model, _ options: CheckOptions) {
    self.model = model
    self.options = options
    let operations = history.effective
    partitions = options.isSplitting ? Self.split(operations, model) : [operations]
    isLinearizable = Array(repeating: false, count: partitions.count)
    maxSteps = options.bounds.steps(for: operations.count)
  }

  private static func split(_ operations: [History<Model>.Operation], _ model: Model) -> [[History<Model>.Operation]] {
    var numbers = Numbering<Model.Partition>(capacity: 16)
    var partitions: [[History<Model>.Operation]] = []
    for operation in operations {
      let number = Int(numbers.number(of: model.partition(of: operation.input)))
      if number == partitions.count { partitions.append([]) }
      partitions[number].append(operation)
    }
    return partitions
  }

  // MARK: Rounds

  mutating func verdict() -> LinearizabilityChecker<Model>.Verdict {
    for partition in partitions.indices {
      var search = PartitionSearch(partitions[partition], of: model, options)
      if let verdict = run(&search, through: Self.stepsInFirstRound, of: partition) { return verdict }
      if !isLinearizable[partition] { pause(search, of: partition) }
    }
    var limit = Self.stepsInFirstRound
    while !paused.isEmpty {
      limit *= 4
      if let verdict = nextRound(through: limit) { return verdict }
    }
    return .linearizable
  }

  private mutating func nextRound(through limit: Int) -> LinearizabilityChecker<Model>.Verdict? {
    // Move each search between the lists instead of copying it, because mutating a copy would duplicate its nodes.
    var searches = Array(paused.reversed())
    paused = []
    while let (partition, next) = searches.popLast() {
      var search = next
      pausedBytes -= search.size
      if let verdict = run(&search, through: limit, of: partition) { return verdict }
      if !isLinearizable[partition] { pause(search, of: partition) }
    }
    return nil
  }

  private mutating func pause(_ search: PartitionSearch<Model>, of partition: Int) {
    pausedBytes += search.size
    paused.append((partition, search))
  }

  /// Resumes a search. Returns the verdict if the search decides the whole check.
  private mutating func run(
    _ search: inout PartitionSearch<Model>, through limit: Int, of partition: Int
  ) -> LinearizabilityChecker<Model>.Verdict? {
    var bounds = options.bounds
    bounds.bytes -= pausedBytes
    let before = search.steps
    let outcome = search.run(through: min(limit, before + stepsLeft), within: bounds)
    stepsTaken += search.steps - before
    switch outcome {
    case .linearizable: isLinearizable[partition] = true
    case .impossible(let deadEnd): return .notLinearizable(refute(partition, search, deadEnd))
    case .undecided(.steps) where stepsLeft > 0: break
    case .undecided(let limit): return .unknown(reason(limit))
    }
    return nil
  }

  private func reason(_ limit: Limit) -> String {
    switch limit {
    case .steps: "the search reached its limit of \(maxSteps) steps"
    case .bytes: "the search reached its memory limit of \(options.bounds.bytes >> 20) MiB"
    case .time: "the search reached its time limit"
    }
  }

  // MARK: The counterexample

  /// Finds the shortest non-linearizable prefix of the history, given one partition that is not linearizable.
  ///
  /// Another partition may fail earlier, so each is searched up to the end of the current counterexample, with a budget
  /// equal to the steps taken so far. The deadline is ignored, so the counterexample is the same in every run.
  private mutating func refute(
    _ partition: Int, _ search: PartitionSearch<Model>, _ deadEnd: Search.DeadEnd
  ) -> Counterexample<Model> {
    paused = []
    let limit = min(stepsLeft, max(Self.stepsInFirstRound, stepsTaken))
    let bounds = options.bounds.withoutDeadline
    let refuted = partitions[partition]
    var found = ShortestPrefix(of: refuted, by: model, options, limit).counterexample(deadEnd, after: search)
    for other in partitions.indices where other != partition && !isLinearizable[other] {
      let operations = partitions[other].historyPrefix(through: found.moment)
      var search = PartitionSearch(operations, of: model, options)
      switch search.run(through: limit, within: bounds) {
      case .linearizable: break
      case .undecided: found.isShortest = false
      case .impossible(let deadEnd):
        let isShortest = found.isShortest
        found = ShortestPrefix(of: operations, by: model, options, limit).counterexample(deadEnd, after: search)
        found.isShortest = found.isShortest && isShortest
      }
    }
    return found
  }
}
