import RaftCluster

/// Generates the calls for a `ReplicatedStateMachine`, and makes the checks that need their types.
struct TypedWorkload<Machine: ReplicatedStateMachine> {
  /// The description of each generated call.
  private var names: [[UInt8]: String] = [:]
  /// The latest query with its answer and state, unless some answer has differed from that in the initial state.
  private var constantQuery: Mistake.Evidence?
  private var hasAnswerChanged = false

  var subject: Subject<TypedMachine<Machine>> {
    Subject(
      call: { [names] in names[$0] ?? "an unknown call" }, result: Self.describe, state: { $0.machine },
      headerSize: TypedMachine<Machine>.headerSize)
  }

  /// Returns encoded calls, about a third of which are queries. Each is generated for the state after the earlier ones.
  mutating func generate(
    _ count: Int, seed: UInt64, _ commands: (Machine, inout SeededRandom) -> Machine.Command,
    _ queries: ((Machine, inout SeededRandom) -> Machine.Query)?,
    _ postcondition: (Machine.Command, Machine.Output, Machine) -> Bool
  ) throws(Mistake) -> [[UInt8]] {
    guard !(Machine.self is AnyClass) else { throw Mistake(.snapshot, "\(Machine.self) must not be a class.") }
    var (machine, random, position, calls) = (Machine(), SeededRandom(seed: seed), 0, [[UInt8]]())
    try checkSnapshot(of: machine)
    while calls.count < count {
      if let queries, random.next() % 3 == 0 {
        let query = queries(machine, &random)
        calls.append(try encode(query, as: .queries))
        try observe(query, in: machine)
        continue
      }
      let command = commands(machine, &random)
      calls.append(try encode(command, as: .commands))
      position += 1
      let output = machine.apply(command, at: position)
      _ = try json(of: output)
      try checkSnapshot(of: machine)
      guard postcondition(command, output, machine) else {
        throw Mistake(
          .postcondition, "The postcondition is false after call \(calls.count), \(name(of: command)).",
          [("result", name(of: output)), ("state", name(of: machine))])
      }
    }
    return calls
  }

  // MARK: Encodings

  private mutating func encode(_ call: some Codable, as kind: CallBatch.Kind) throws(Mistake) -> [UInt8] {
    let bytes = CallBatch(kind, [try json(of: call)]).bytes
    names[bytes] = (kind == .queries ? "the query " : "") + name(of: call)
    return bytes
  }

  /// Encodes a call or a result, and checks that its receiver can decode it.
  private func json<Value: Codable>(of value: Value) throws(Mistake) -> [UInt8] {
    do {
      let json = try CanonicalJSON.encode(value)
      _ = try CanonicalJSON.decode(json) as Value
      return json
    } catch {
      throw Mistake(.workload, "\(name(of: value)) cannot be sent: \(CanonicalJSON.explanation(of: error)).")
    }
  }

  /// A server would trap if this failed.
  private func checkSnapshot(of machine: Machine) throws(Mistake) {
    do { _ = try machine.snapshot() } catch {
      throw Mistake(
        .snapshot, "The state cannot be encoded: \(CanonicalJSON.explanation(of: error)).",
        [("state", name(of: machine))])
    }
  }

  // MARK: Queries

  private mutating func observe(_ query: Machine.Query, in machine: Machine) throws(Mistake) {
    let answer = machine.answer(query)
    let encoded = try json(of: answer)
    guard !hasAnswerChanged else { return }
    hasAnswerChanged = try encoded != json(of: Machine().answer(query))
    constantQuery = [("last query", name(of: query)), ("answer", name(of: answer)), ("state", name(of: machine))]
  }

  /// A query that ignores the state agrees with itself, so no comparison of replicas can expose it.
  func checkThatAnswersChange() throws(Mistake) {
    guard !hasAnswerChanged, let constantQuery else { return }
    throw Mistake(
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
