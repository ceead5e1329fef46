/// Decides whether a history is linearizable.
public struct LinearizabilityChecker<Model: SequentialModel>: Sendable {
  /// The result of a check.
  public enum Verdict: Sendable {
    /// There is a linearization: an order of the operations that explains every answer.
    case linearizable
    /// There is none, as this prefix of the history shows.
    case notLinearizable(Counterexample<Model>)
    /// The search was given up, for this reason.
    case unknown(String)
  }

  private let model: Model
  private let options: CheckOptions

  /// A checker of histories of this service.
  ///
  /// - Parameter isSplitting: whether each partition is searched by itself.
  public init(_ model: Model, bounds: Bounds = Bounds(), isSplitting: Bool = true) {
    self.init(model, CheckOptions(bounds: bounds, isSplitting: isSplitting))
  }

  init(_ model: Model, _ options: CheckOptions) {
    self.model = model
    self.options = options
  }

  /// Checks a history. If several partitions have no linearization, the counterexample is of the one whose shortest
  /// prefix without a linearization ends first.
  public func check(_ history: History<Model>) -> Verdict { model.check(history, options) }
}

/// How a history is checked.
public struct CheckOptions: Sendable {
  let bounds: Bounds
  let isSplitting: Bool
  /// How many steps a search takes before it looks ahead; nil stands for one for each operation. Most searches end
  /// before, and look-ahead costs more than they do.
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

/// One check of one history.
///
/// The partitions are searched in rounds. In each round every undecided search may take four times as many steps as in
/// the round before. So no partition waits for one that is much harder, and the order of the partitions matters little.
private struct Check<Model: SequentialModel> {
  private let model: Model
  private let options: CheckOptions
  /// The operations of each partition.
  private let partitions: [[History<Model>.Operation]]
  /// The partitions that have a linearization.
  private var isLinearizable: [Bool]
  /// How many steps the rounds have taken.
  private var stepsTaken = 0
  private let maxSteps: Int
  private var stepsLeft: Int { maxSteps - stepsTaken }

  /// The searches that are undecided after a round.
  private var paused: [(partition: Int, search: PartitionSearch<Model>)] = []
  private var bytesOfPaused = 0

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
    // A search is moved from one list to the other: a change of a copy would copy all its nodes.
    var searches = Array(paused.reversed())
    paused = []
    while let (partition, next) = searches.popLast() {
      var search = next
      bytesOfPaused -= search.size
      if let verdict = run(&search, through: limit, of: partition) { return verdict }
      if !isLinearizable[partition] { pause(search, of: partition) }
    }
    return nil
  }

  private mutating func pause(_ search: PartitionSearch<Model>, of partition: Int) {
    bytesOfPaused += search.size
    paused.append((partition, search))
  }

  /// Goes on with a search. Returns the verdict if that decides the check.
  private mutating func run(
    _ search: inout PartitionSearch<Model>, through limit: Int, of partition: Int
  ) -> LinearizabilityChecker<Model>.Verdict? {
    var bounds = options.bounds
    bounds.bytes -= bytesOfPaused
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

  /// The shortest prefix of the history that shows that there is no linearization, after one partition has been
  /// refuted.
  ///
  /// Another partition may have a shorter one. Each is searched up to where the counterexample ends, with as many steps
  /// as the check has taken before. No clock is read for that: the counterexample is the same in every run.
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
