import Checkers
import Simulator
import Vocabulary

/// Something that happens to one server. A crash is always followed by a restart.
struct Input: Hashable {
  let server: ServerID
  let event: Step.Event
  /// Set if the server crashes during the event.
  var crash: ScheduledCommand.Crash?
}

/// What the search needs to know about a node.
struct NodeSummary {
  let number: Number
  let safetyState: SafetyState
  let timers: [Timer]
}

/// How a node reacts to an input.
struct ServerTransition {
  let node: NodeSummary
  let sent: [Input]
  /// The number of effects between which the server can crash.
  let effects: Int
  /// Equal for transitions that look the same to the checkers; see `Step.addSignature`.
  let signature: Int
}

/// Memoizes the servers' transitions. Millions of cluster states consist of only thousands of distinct server states.
struct Transitions {
  /// A transition in numbered form.
  struct Outcome {
    /// The resulting node, or `max` if the input is impossible or the server failed to restart.
    let node: Number
    /// The indices of the sent messages in `sent`.
    let sent: Range<Int>
    let effects: Int
  }

  /// An input that needs no message, and what it costs.
  struct Choice {
    let input: Number
    let cost: Budget
  }

  struct NodeDetails {
    let safetyState: Number
    /// The indices of the node's timeouts and requests in `choices`.
    let choices: Range<Int>
    /// The expiration of the stickiness timer, if that is armed.
    let stickiness: Number?
    let restart: Number
  }

  private(set) var inputs = Numbering<Input>()
  /// The zero-based server of each input.
  private(set) var receivers: [Int] = []
  private(set) var safetyStates = Numbering<SafetyState>()
  private(set) var nodes: [NodeDetails] = []
  private(set) var choices: [Choice] = []
  private(set) var sent: [Number] = []
  private(set) var outcomes: [Outcome] = []
  private var known = PairTable()
  private var crashing = PairTable()
  private var signatures: Set<Int> = []
  private let bounds: SearchBounds
  private let computeTransition: (Number, Input) -> ServerTransition?

  init(_ bounds: SearchBounds, computeTransition: @escaping (Number, Input) -> ServerTransition?) {
    self.bounds = bounds
    self.computeTransition = computeTransition
  }

  /// Returns the outcome of an input, or nil if it has not been computed yet.
  func outcome(of input: Number, at node: Number) -> Outcome? {
    guard let number = known.value(for: node, input) else { return nil }
    return outcomes[Int(number)]
  }

  /// Runs the server's code and memoizes the outcome. `isKnownKind` is true if an earlier transition looked the same.
  mutating func compute(_ input: Number, at node: Number) -> (outcome: Outcome, isKnownKind: Bool) {
    var isKnownKind = false
    var outcome = Outcome(node: .max, sent: 0..<0, effects: 0)
    if let transition = computeTransition(node, inputs[input]) {
      let first = sent.count
      for message in transition.sent { sent.append(number(of: message)) }
      add(transition.node)
      isKnownKind = !signatures.insert(transition.signature).inserted
      outcome = Outcome(node: transition.node.number, sent: first..<sent.count, effects: transition.effects)
    }
    known.insert(Number(outcomes.count), for: node, input)
    outcomes.append(outcome)
    return (outcome, isKnownKind)
  }

  /// Returns the variant of an input in which a crash prevents the last effects.
  mutating func crashing(_ input: Number, unperformed: Int) -> Number {
    if let known = crashing.value(for: input, Number(unperformed)) { return known }
    var variant = inputs[input]
    variant.crash = ScheduledCommand.Crash(unperformed: unperformed)
    let number = number(of: variant)
    crashing.insert(number, for: input, Number(unperformed))
    return number
  }

  /// Registers a node, unless it is already known. Nodes must be added in the order of their numbers.
  mutating func add(_ node: NodeSummary) {
    guard Int(node.number) == nodes.count else { return }
    let id = node.safetyState.id
    let first = choices.count
    for timer in node.timers where timer != .stickiness && (timer != .election || node.safetyState.term < bounds.term) {
      let electionCost = Budget(elections: bounds.elections == nil ? 0 : 1)
      let cost = timer == .election ? electionCost : Budget(timeouts: 1)
      choices.append(Choice(input: number(of: Input(server: id, event: .timer(timer))), cost: cost))
    }
    for (index, request) in bounds.requests.enumerated() where node.safetyState.isLeader {
      choices.append(Choice(input: number(of: Input(server: id, event: request)), cost: Budget(requests: 1 << index)))
    }
    let stickiness = node.timers.contains(.stickiness) ? Input(server: id, event: .timer(.stickiness)) : nil
    nodes.append(
      NodeDetails(
        safetyState: safetyStates.number(of: node.safetyState), choices: first..<choices.count,
        stickiness: stickiness.map { number(of: $0) }, restart: number(of: Input(server: id, event: .crash))))
  }

  private mutating func number(of input: Input) -> Number {
    let number = inputs.number(of: input)
    if Int(number) == receivers.count { receivers.append(input.server.number - 1) }
    return number
  }
}

extension Timer {
  fileprivate static let stickiness = Timer("stickiness")
}
