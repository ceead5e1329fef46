import Checkers
import JournalProtocol
import JournalRules
import LabSuite
import QuorumJournal
import Simulator
import Vocabulary

/// Helpers for tests that use the clients C1 to C4. C4 also serves as the reader. A client becomes the writer by taking
/// over: it obtains a new epoch and recovers the last segment.
extension Cluster {
  /// The identifiers of the clients.
  var clients: [ClientID] { simulation.clients.ids }

  /// All commands so far, in the order in which they were submitted.
  var calls: [Call] { simulation.clients.calls }

  /// Submits a command, which makes progress as simulated time advances.
  mutating func submit(_ command: JournalCommand, by client: ClientID) { simulation.call(command.bytes, by: client) }

  /// Adds the clients, which are part of the code under test.
  mutating func addClients() {
    simulation.add((1...4).map { _ in Submitted<JournalNode>.Client(of: servers, simulation.settings.service) })
  }

  /// Adds the clients, and makes C1 the writer.
  mutating func startFirstWriter() throws {
    addClients()
    try perform(.takeOver, by: 1)
  }

  /// Lets a client reach exactly these nodes.
  mutating func connect(_ client: ClientID, to nodes: ServerSet) {
    world { $0.reconnect(client, to: nodes) }
    let others = servers.subtracting(nodes)
    if !others.isEmpty { world { $0.cutOff(client, from: others) } }
  }

  /// Runs a command to its end, lets the slower nodes catch up, and returns the outcome.
  @discardableResult
  mutating func attempt(_ command: JournalCommand, by client: ClientID) throws -> CallOutcome? {
    submit(command, by: client)
    try finishCalls()
    try run(for: .milliseconds(10))
    return calls.last?.outcome
  }

  /// Runs until every command has ended. The time limit leaves room for a client that retries.
  mutating func finishCalls() throws {
    let limit = Duration.seconds(60)
    let end = now + limit
    while calls.contains(where: { $0.outcome == nil }), now < end { try run(for: .milliseconds(10)) }
    guard let call = calls.first(where: { $0.outcome == nil }) else { return }
    throw Violation(
      .progress(.writerProgress),
      "Expected \(call.client)'s command to succeed or fail within \(limit), but it is still pending.")
  }

  /// Runs a command that must succeed, and returns its result.
  @discardableResult
  mutating func perform(_ command: JournalCommand, by client: ClientID) throws -> JournalResult {
    let outcome = try attempt(command, by: client)
    if let result = outcome.flatMap({ JournalResult($0) }) { return result }
    throw Violation(
      .progress(.writerProgress),
      "Expected \(client)'s \"\(command)\" to succeed, but it reported: \(describe(outcome)).")
  }

  /// Runs a command, and checks its outcome.
  mutating func perform(
    _ command: JournalCommand, by client: ClientID, expecting expected: CallOutcome,
    _ property: Property = .writerProgress
  ) throws {
    let initialMessageCount = coverage[.message]
    let outcome = try attempt(command, by: client)
    // The category of the failure if the outcome is not the expected one.
    let check: Check =
      switch (command, expected, outcome) {
      // The simulator has checked the edits, so a difference concerns only the numbering.
      case (_, .done, .done?): .convention(property)
      case (_, .done, _): .progress(property)
      case (_, _, .done?): .safety(property)
      // A refusal promises that the batch will never appear in the journal.
      case (.write, _, .refused?) where coverage[.message] > initialMessageCount: .safety(property)
      default: .convention(property)
      }
    try conventions.require(
      outcome == expected, check,
      """
      Expected \(client)'s "\(command)" to report "\(describe(expected))", but it reported "\(describe(outcome))".
      """)
  }

  /// Checks that a client refuses a command without sending anything.
  mutating func expectRefusal(of command: JournalCommand, by client: ClientID) throws {
    let initialMessageCount = coverage[.message]
    let outcome = try attempt(command, by: client)
    if case .refused? = outcome, coverage[.message] == initialMessageCount { return }
    throw Violation(
      .convention(.writerProgress),
      """
      Expected \(client) to refuse "\(command)" without contacting a node, but \
      \(coverage[.message] - initialMessageCount) messages were sent and it reported "\(describe(outcome))".
      """)
  }

  /// Writes one batch with an edit for each word.
  mutating func write(_ words: String, by client: ClientID) throws { try perform(.write(edits(words)), by: client) }

  /// Writes a batch that reaches only these nodes, which are not a majority.
  mutating func failToWrite(_ words: String, to nodes: ServerSet, by client: ClientID) throws {
    connect(client, to: nodes)
    try perform(.write(edits(words)), by: client, expecting: .unknown)
  }

  /// Makes a client take over while it reaches only these nodes.
  mutating func takeOver(by client: ClientID, through nodes: ServerSet) throws {
    connect(client, to: nodes)
    try perform(.takeOver, by: client)
  }

  /// Starts a command, and delivers only the requests for which `isDelivered` is true. It receives each request and its
  /// node, in the order of sending. Returns all messages.
  @discardableResult
  mutating func attempt(
    _ command: JournalCommand, by client: ClientID, delivering isDelivered: (JournalRequest, ServerID) -> Bool
  ) throws -> [ClientEnvelope] {
    submit(command, by: client)
    var messages: [ClientEnvelope] = []
    // The filter also applies to requests that the client sends after a timeout.
    for _ in 1...100 where calls.last?.outcome == nil {
      messages += try deliverEverything(where: isDelivered)
      _ = try run(
        until: { $0.calls.last?.outcome != nil || !$0.simulation.world.inFlightOfClients.isEmpty }, within: .seconds(1))
    }
    try finishCalls()
    return messages
  }

  /// Delivers or drops messages, oldest first, until none is in flight. Returns them all.
  @discardableResult
  mutating func deliverEverything(where isDelivered: (JournalRequest, ServerID) -> Bool) throws -> [ClientEnvelope] {
    var messages: [ClientEnvelope] = []
    for _ in 0..<1000 {
      guard let envelope = simulation.world.inFlightOfClients.first else { break }
      messages.append(envelope)
      if case .request(let request) = envelope.content, let journalRequest = JournalRequest(request),
        !isDelivered(journalRequest, envelope.server)
      {
        world { $0.drop(envelope) }
      } else {
        world { $0.withhold(envelope) }
        try deliver(envelope)
      }
    }
    return messages
  }

  /// Reads the journal through C4.
  mutating func read(through nodes: ServerSet? = nil) throws -> [Segment] {
    connect(4, to: nodes ?? servers)
    guard case .log(let log) = try perform(.read, by: 4) else { return [] }
    return log
  }

  /// Reads the journal through C4, and checks that its edits are the given words.
  mutating func expectLog(_ words: String, through nodes: ServerSet? = nil, rule property: Property) throws {
    let actual = try read(through: nodes).flatMap(\.edits)
    // The simulator has checked that no acknowledged edit is missing. Any other submitted edit may appear once.
    let submittedEdits = calls.flatMap {
      if case .write(let edits)? = JournalCommand($0.command) { edits } else { [Edit]() }
    }
    let isPossible = Set(actual).intersection(submittedEdits).count == actual.count
    try require(
      actual == edits(words), isPossible ? .convention(property) : .safety(property),
      "Expected the journal to contain \(edits(words).inWords), but C4 read \(actual.inWords).")
  }

  /// The smallest majorities of the nodes.
  var majorities: [ServerSet] {
    (0..<1 << UInt64(servers.count)).map { ServerSet(bits: $0) }.filter { $0.count == servers.count / 2 + 1 }
  }

  /// Heals all faults. A new writer must then be able to take over and write, and every majority must show the same
  /// journal. The simulator checks that it has all acknowledged edits.
  mutating func expectRecovery(by client: ClientID, through nodes: ServerSet? = nil) throws {
    try heal()
    try run(for: .milliseconds(20))
    try takeOver(by: client, through: nodes ?? servers)
    try write("last", by: client)

    let firstEdits = try read(through: majorities[0]).flatMap(\.edits)
    let secondEdits = try read(through: majorities[majorities.count - 1]).flatMap(\.edits)
    try require(
      firstEdits == secondEdits, .safety(.journalReads),
      """
      Expected all majorities to show the same journal, but C4 read \(firstEdits.inWords) and then \
      \(secondEdits.inWords).
      """)
  }

  private func describe(_ outcome: CallOutcome?) -> String { outcome.map(wording.outcome) ?? "nothing" }
}
