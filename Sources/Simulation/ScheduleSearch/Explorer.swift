/// Enumerates the states of a cluster: first all that need no fault, then all that need one fault, and so on. Among
/// the states with the same number of faults, the order is breadth-first.
struct Explorer {
  private(set) var transitions: Transitions
  /// Called with a schedule before the servers' code handles its last input for the first time.
  var willComputeTransition: (([Input]) -> Void)?
  private let bounds: SearchBounds
  private let serverCount: Int
  private let initialCommitIndex: Int
  private var states: StateSet
  private var queues = Queues()
  private var histories = Histories()
  /// The schedules that the checkers have yet to see: one for each new kind of transition, and all that contradict
  /// their history.
  private var unchecked: [Edge] = []

  /// The number of faults that the states from `firstOfLevel` on need.
  private var faults = 0
  private var firstOfLevel = 0
  /// The states with one fault less whose faults have not been tried yet.
  private var unfaulted = 0..<0
  /// The next state to continue without a fault.
  private var next = 0
  private var completedFaults: Int?
  private var hasContradiction = false

  init(_ bounds: SearchBounds, servers: [NodeSummary], transitions: Transitions) {
    self.bounds = bounds
    self.transitions = transitions
    serverCount = servers.count
    initialCommitIndex = servers.map(\.safetyState.commitIndex).max() ?? 0
    // The limit is checked between states, so their successors can exceed it slightly.
    states = StateSet(capacity: bounds.maxStates + 1_000)
    var start = State()
    for (index, node) in servers.enumerated() {
      self.transitions.add(node)
      start.nodes[index] = node.number
      let safetyState = self.transitions.nodes[index].safetyState
      start.history =
        histories.adding(safetyState, from: self.transitions.safetyStates, to: start.history) ?? start.history
    }
    states.insert(start, via: Edge(state: 0, input: .max))
  }

  var coverage: SearchCoverage {
    let safetyStates = transitions.safetyStates.values
    return SearchCoverage(
      states: states.count, faults: completedFaults, cutOff: completedFaults == bounds.faults ? nil : reachedLimit,
      hasLeader: safetyStates.contains { $0.isLeader },
      hasCommit: safetyStates.contains { $0.commitIndex > initialCommitIndex },
      hasContradiction: hasContradiction)
  }

  private var reachedLimit: SearchCoverage.Limit? {
    if queues.maxLength > SearchBounds.maxMessages { return .messages }
    if states.count >= bounds.maxStates { return .states }
    // These tables are usually much smaller than the set of states, but unusual servers can make them dominate.
    return transitions.outcomes.count >= bounds.maxTransitions || queues.count >= bounds.maxQueues ? .memory : nil
  }

  /// Explores a fraction of a second's worth of states, all with the same number of faults. Returns false when the
  /// search is complete or has reached a limit.
  mutating func advance() -> Bool {
    let sliceEnd = (states: states.count + 200_000, outcomes: transitions.outcomes.count + 10_000)
    while states.count < sliceEnd.states, transitions.outcomes.count < sliceEnd.outcomes, unchecked.count < 2_000,
      reachedLimit == nil
    {
      if let state = unfaulted.popFirst() {
        injectFaults(into: state)
      } else if next < states.count {
        continueWithoutFault(from: next)
        next += 1
      } else {
        completedFaults = faults
        faults += 1
        unfaulted = firstOfLevel..<states.count
        firstOfLevel = states.count
        return faults <= bounds.faults
      }
    }
    return reachedLimit == nil
  }

  /// Returns the inputs of the schedules that need checking.
  mutating func takeUnchecked() -> [[Number]] {
    defer { unchecked = [] }
    return unchecked.map { states.path(through: $0) }
  }

  // MARK: Successors

  private mutating func continueWithoutFault(from number: Int) {
    var state = states[number]
    if state.delayed != .max {
      var released = state
      released.delayed = .max
      apply(state.delayed, to: released, from: number)
    }
    guard state.queue == 0 else {
      let message = takeMessage(from: &state)
      return apply(message, to: state, from: number)
    }
    // An idle network means that time passes, and stickiness is the first thing to expire.
    for server in 0..<serverCount {
      if let input = details(of: server, in: state).stickiness { return apply(input, to: state, from: number) }
    }
    applyChoices(to: state, from: number)
  }

  private mutating func injectFaults(into number: Int) {
    let state = states[number]
    if bounds.fault == .crash { return injectCrashes(into: state, from: number) }
    guard state.queue != 0 else { return }
    var rest = state
    let message = takeMessage(from: &rest)
    let edge = Edge(state: Number(number), input: .max)
    switch bounds.fault {
    case .loss:
      states.insert(rest, via: edge)
      rest.queue = 0
      states.insert(rest, via: edge)
    case .delay where state.delayed == .max:
      rest.delayed = message
      states.insert(rest, via: edge)
    case .duplicate where state.delayed == .max:
      rest.delayed = message
      apply(message, to: rest, from: number)
    case .race: applyChoices(to: state, from: number)
    case .delay, .duplicate, .crash: break
    }
  }

  private mutating func injectCrashes(into state: State, from number: Int) {
    for server in 0..<serverCount { apply(details(of: server, in: state).restart, to: state, from: number) }
    guard state.queue != 0 else { return applyChoices(to: state, from: number, crashing: true) }
    var rest = state
    let message = takeMessage(from: &rest)
    interrupt(message, in: rest, from: number)
  }

  /// Tries each timeout and request that the budget allows.
  private mutating func applyChoices(to state: State, from number: Int, crashing: Bool = false) {
    for server in 0..<serverCount {
      for index in details(of: server, in: state).choices {
        let choice = transitions.choices[index]
        guard let budget = state.budget.adding(choice.cost, within: bounds) else { continue }
        var charged = state
        charged.budget = budget
        crashing ? interrupt(choice.input, in: charged, from: number) : apply(choice.input, to: charged, from: number)
      }
    }
  }

  /// Tries a crash between each two effects of an input.
  private mutating func interrupt(_ input: Number, in state: State, from number: Int) {
    let effects = outcome(of: input, in: state, from: number).effects
    for unperformed in stride(from: 1, to: effects, by: 1) {
      apply(transitions.crashing(input, unperformed: unperformed), to: state, from: number)
    }
  }

  /// Adds the state that results from an input. `state` is state `number` after the input was taken from it.
  private mutating func apply(_ input: Number, to state: State, from number: Int) {
    let outcome = outcome(of: input, in: state, from: number)
    guard outcome.node != .max else { return }
    let edge = Edge(state: Number(number), input: input)
    var state = state
    state.nodes[transitions.receivers[Int(input)]] = outcome.node
    for index in outcome.sent { state.queue = queues.appending(transitions.sent[index], to: state.queue) }
    let safetyState = transitions.nodes[Int(outcome.node)].safetyState
    guard let history = histories.adding(safetyState, from: transitions.safetyStates, to: state.history) else {
      hasContradiction = true
      return unchecked.append(edge)
    }
    state.history = history
    states.insert(state, via: edge)
  }

  private mutating func outcome(of input: Number, in state: State, from number: Int) -> Transitions.Outcome {
    let node = state.nodes[transitions.receivers[Int(input)]]
    if let known = transitions.outcome(of: input, at: node) { return known }
    let edge = Edge(state: Number(number), input: input)
    willComputeTransition?(states.path(through: edge).map { transitions.inputs[$0] })
    let (outcome, isKnownKind) = transitions.compute(input, at: node)
    if !isKnownKind, bounds.checksTransitions { unchecked.append(edge) }
    return outcome
  }

  private mutating func takeMessage(from state: inout State) -> Number {
    defer { state.queue = queues.rest(of: state.queue) }
    return queues.first(of: state.queue)
  }

  private func details(of server: Int, in state: State) -> Transitions.NodeDetails {
    transitions.nodes[Int(state.nodes[server])]
  }
}
