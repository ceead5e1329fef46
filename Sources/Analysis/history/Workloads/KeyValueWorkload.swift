import Linearizability

/// Porcupine's key-value store, with `:get`, `:put` and `:append` on strings.
///
///     {:process 3, :type :invoke, :f :append, :key "x", :value "1"}
///
/// A missing key reads as "", so putting "" deletes the key.
enum KeyValueWorkload {
  private typealias Model = KeyValueModel

  static func history(of schedule: Schedule) throws(HistoryParseError) -> History<KeyValueModel> {
    var inputs: [Model.Input] = []
    var outcomes: [Schedule.Outcome<Model.Output>] = []
    for operation in schedule.operations {
      let start = operation.invocation.line
      let end = operation.completion?.line
      inputs.append(try atLine(start) { () throws(LineError) in try input(of: operation.invocation) })
      outcomes.append(try atLine(end ?? start) { () throws(LineError) in try outcome(of: operation) })
    }
    return schedule.history(input: { inputs[$0] }, outcome: { outcomes[$0] })
  }

  private static func input(of event: Event) throws(LineError) -> Model.Input {
    guard case .string(let name) = event.key else {
      throw LineError(":\(event.function) needs a string in :key, found \(event.key); use history.edn with :key \"x\"")
    }
    let key = Model.text(of: name)
    if event.function == .get { return .get(key) }
    guard case .string(let value)? = event.value else {
      throw LineError(":\(event.function) needs a string in :value, found \(event.value ?? .nil)")
    }
    if event.function == .append { return .append(key, Model.text(of: value)) }
    return value.isEmpty ? .delete(key) : .put(key, Model.text(of: value))
  }

  private static func outcome(of operation: Schedule.Operation) throws(LineError) -> Schedule.Outcome<Model.Output> {
    let invocation = operation.invocation
    guard let completion = operation.completion, completion.kind != .info else { return .pending }
    guard completion.key == invocation.key else { throw operation.mismatch(completion.key, invocation.key) }
    if invocation.function != .get, let value = completion.value, value != invocation.value {
      throw operation.mismatch(value, invocation.value ?? .nil)
    }
    // An empty append changes nothing, but the model would create a key with an empty value.
    if completion.kind == .fail || (invocation.function == .append && invocation.value == .string([])) {
      return .withdrawn
    }
    guard invocation.function == .get else { return .answered(.done) }
    switch completion.value {
    case .string(let value)?: return .answered(.value(value.isEmpty ? nil : Model.text(of: value)))
    case .nil?: return .answered(.value(nil))
    default: throw LineError(":get returns a string or nil in :value, found \(completion.value?.description ?? "none")")
    }
  }
}
