import Bytes
import RaftCluster

/// Generates the calls for a `ReplicatedStateMachine`, and makes the checks that need their types.
struct TypedWorkload<Machine: ReplicatedStateMachine> {
  /// The description of each generated call.
  private var names: [[UInt8]: String] = [:]
  /// The latest query with its answer and state, unless some answer has differed from that in the initial state.
  private var constantQuery: CheckFailure.Evidence?
  private var hasAnswerChanged = false

  var formatter: MachineFormatter<TypedMachine<Machine>> {
    MachineFormatter(
      call: { [names] in names[$0] ?? "an unknown call" }, result: Self.describe, state: { $0.machine },
      headerSize: TypedMachine<Machine>.headerSize)
  }

  /// Returns encoded calls, about a third of which are queries. Each is generated for the state after the earlier ones.
  mutating func generate(
    _ count: Int, seed: UInt64, _ commands: (Machine, inout SeededRandom) -> Machine.Command,
    _ queries: ((Machine, inout SeededRandom) -> Machine.Query)?,
    _ postcondition: (Machine.Command, Machine.Output, Machine) -> Bool
  ) throws(CheckFailure) -> [[UInt8]] {
    guard !(Machine.self is AnyClass) else { throw CheckFailure(.snapshot, "\(Machine.self) must not be a class.") }
    var machine = Machine()
    var random = SeededRandom(seed: seed)
    var position = 0
    var calls: [[UInt8]] = []
    try checkSnapshot(of: machine)
    while calls.count < count {
      if let queries, random.next() % 3 == 0 {
        let query = try send(queries(machine, &random), as: .queries, appendingTo: &calls)
        try observe(query, in: machine)
        continue
      }
      let generated = commands(machine, &random)
      let command = try send(generated, as: .commands, appendingTo: &calls)
      position += 1
      let output = try transmit(machine.apply(command, at: position)).value
      try checkSnapshot(of: machine)
      guard postcondition(command, output, machine) else {
        let changes = Difference.all(between: generated, command, at: "command").prefix(4)
        throw CheckFailure(
          .postcondition, "The postcondition is false after call \(calls.count), \(name(of: command)).",
          [("result", name(of: output)), ("state", name(of: machine))]
            + changes.flatMap { $0.evidence(("generated", "decoded")) })
      }
    }
    return calls
  }

  // MARK: Encodings

  /// Appends the encoding of a call to `calls`, and returns the call as a server receives it.
  private mutating func send<Call: Codable>(
    _ call: Call, as kind: CallBatch.Kind, appendingTo calls: inout [[UInt8]]
  ) throws(CheckFailure) -> Call {
    let (received, json) = try transmit(call, isCommand: kind == .commands, limit: CallBatch.maxCallSize)
    let bytes = CallBatch(kind, [json]).bytes
    names[bytes] = (kind == .queries ? "the query " : "") + name(of: received)
    calls.append(bytes)
    return received
  }

  /// Encodes a call or a result, and decodes it as its receiver would.
  private func transmit<Value: Codable>(
    _ value: Value, isCommand: Bool = false, limit: Int = CallBatch.maxResultSize
  ) throws(CheckFailure) -> (value: Value, json: [UInt8]) {
    do {
      let json = try isCommand ? CanonicalJSON.encodeCommand(value) : CanonicalJSON.encode(value)
      guard json.count <= limit else { throw Undecodable("it has \(json.count) bytes, but the limit is \(limit)") }
      return (try isCommand ? CanonicalJSON.decodeCommand(json) : CanonicalJSON.decode(json), json)
    } catch {
      throw CheckFailure(.workload, "\(name(of: value)) cannot be sent: \(CanonicalJSON.explanation(of: error)).")
    }
  }

  /// Makes the check that a server makes before it discards its log.
  private func checkSnapshot(of machine: Machine) throws(CheckFailure) {
    do throws(Undecodable) { _ = try SnapshotCheck(machine) } catch {
      let restored = try? Machine(snapshot: machine.snapshot())
      let changes = restored.map { Difference.all(between: machine, $0) } ?? []
      throw CheckFailure(
        .snapshot, "A server would reject its snapshot, because \(error).",
        [("state", name(of: machine))] + changes.prefix(4).flatMap { $0.evidence(("original", "restored")) })
    }
  }

  // MARK: Queries

  private mutating func observe(_ query: Machine.Query, in machine: Machine) throws(CheckFailure) {
    let (answer, encoded) = try transmit(machine.answer(query))
    guard !hasAnswerChanged else { return }
    hasAnswerChanged = try encoded != transmit(Machine().answer(query)).json
    constantQuery = [("last query", name(of: query)), ("answer", name(of: answer)), ("state", name(of: machine))]
  }

  /// A query that ignores the state agrees with itself, so no comparison of replicas can expose it.
  func checkThatAnswersChange() throws(CheckFailure) {
    guard !hasAnswerChanged, let constantQuery else { return }
    throw CheckFailure(
      .query, "No command affected any query: each answer was the same as in the initial state.", constantQuery,
      advice: """
        Check that `answer` reads what `apply` writes, and that the generated queries ask about it.
        If the answers are meant to be constant, pass `queriesAreConstant: true`.
        """)
  }

  // MARK: Descriptions

  private func name(of value: Any) -> String { excerpt(of: RaftTesting.describe(value)) }

  private static func describe(_ response: [UInt8], of call: [UInt8]) -> String {
    guard case .json(let json)? = try? CallResult.all(in: response).first else { return "no result" }
    func show<Value: Decodable>(_ type: Value.Type) -> String {
      (try? RaftTesting.describe(CanonicalJSON.decode(json) as Value)) ?? String(decoding: json, as: UTF8.self)
    }
    return call.first == CallBatch.Kind.queries.rawValue ? show(Machine.Answer.self) : show(Machine.Output.self)
  }
}
