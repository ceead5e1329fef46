import Bytes
import Reads

/// Checks a state machine's contract by executing the same calls on several replicas, without a cluster.
struct ReplicaChecks<Machine: ReadableMachine> {
  private let formatter: MachineFormatter<Machine>

  /// Each instance of a `Set` has its own order, so every further replica makes a dependence on it likelier to show.
  private static var otherReplicas: Int { 2 }

  init(_ formatter: MachineFormatter<Machine>) { self.formatter = formatter }

  /// Checks determinism first, because the other checks would blame its absence on a snapshot or a query.
  func check(_ calls: [[UInt8]]) throws(CheckFailure) {
    var machine = Machine()
    var others = (0..<Self.otherReplicas).map { _ in Machine() }
    for other in others { try requireSameState(machine, other, after: "`init()`") }
    for (index, call) in calls.enumerated() {
      let name = name(of: call, at: index)
      let result = try execute(call, named: name, on: &machine)
      for replica in others.indices {
        try requireSame(result, try execute(call, named: name, on: &others[replica]), of: call, named: name)
        if machine.read(call) == nil { try requireSameState(machine, others[replica], after: name) }
      }
    }
    machine = Machine()
    for (index, call) in calls.enumerated() {
      try checkRead(call, named: name(of: call, at: index), in: machine)
      try checkSnapshot(of: &machine, executing: call, named: name(of: call, at: index))
    }
  }

  private func name(of call: [UInt8], at index: Int) -> String {
    "call \(index + 1), \(excerpt(of: formatter.call(call)))"
  }

  /// Executes a call as a server would.
  private func execute(_ call: [UInt8], named name: String, on machine: inout Machine) throws(CheckFailure) -> [UInt8] {
    if let answer = machine.read(call) { return answer }
    let results = machine.apply([call])
    if let cause = machine.fatalErrorMessage {
      throw CheckFailure(.workload, "The state machine failed at \(name): \(cause).")
    }
    guard results.count == 1 else {
      throw CheckFailure(.workload, "`apply` returned \(results.count) results for \(name).")
    }
    return results[0]
  }

  // MARK: Determinism

  private static var determinismAdvice: String {
    """
    Look for a clock, a random number, a UUID, a global variable, or the order of a Set or Dictionary.
    Put times and random values in the command, and sort before you iterate.
    """
  }

  private static var encodingAdvice: String {
    "Encode sets and dictionaries in sorted order. If you use `JSONEncoder`, `.sortedKeys` sorts only objects."
  }

  private func requireSame(_ one: [UInt8], _ other: [UInt8], of call: [UInt8], named name: String) throws(CheckFailure)
  {
    guard one != other else { return }
    throw CheckFailure(
      .nondeterminism, "The state machine is not deterministic: two replicas disagree on the result of \(name).",
      formatter.differences(one, other, of: call, labels: ("replica 1", "replica 2")), advice: Self.determinismAdvice)
  }

  private func requireSameState(_ one: Machine, _ other: Machine, after name: String) throws(CheckFailure) {
    let snapshots = (one.serialized, other.serialized)
    let labels = ("replica 1", "replica 2")
    guard snapshots.0 != snapshots.1 else { return }
    guard formatter.haveEqualProperties(one, other) else {
      throw CheckFailure(
        .nondeterminism, "The state machine is not deterministic: two replicas differ after \(name).",
        formatter.differences(one, other, labels: labels), advice: Self.determinismAdvice)
    }
    throw CheckFailure(
      .snapshot, "Snapshots are not deterministic: two equal states have different snapshots after \(name).",
      formatter.differences(snapshots: snapshots.0, snapshots.1, labels: labels), advice: Self.encodingAdvice)
  }

  // MARK: Reads

  private func checkRead(_ call: [UInt8], named name: String, in machine: Machine) throws(CheckFailure) {
    guard let answer = machine.read(call) else { return }
    var copy = machine
    let result = copy.apply([call]).first ?? []
    guard answer != result || copy.serialized != machine.serialized else { return }
    throw CheckFailure(
      .query, "`read` disagrees with `apply` on \(name).",
      answer != result
        ? formatter.differences(result, answer, of: call, labels: ("apply", "read"))
        : formatter.differences(copy, machine, labels: ("apply", "read")),
      advice: "`read` must return what `apply` would, and nil for a command that can change the state.")
  }

  // MARK: Snapshots

  /// Executes a call, and checks that a replica restored just before it behaves like the original.
  ///
  /// Comparing behavior finds a property that the snapshot omits, but accepts a cache that is rebuilt on demand.
  private func checkSnapshot(of machine: inout Machine, executing call: [UInt8], named name: String)
    throws(CheckFailure)
  {
    let original = machine
    let snapshot = machine.serialized
    let restored: Machine
    do { restored = try Machine(serialized: snapshot) } catch {
      throw CheckFailure(.snapshot, "A snapshot cannot be restored before \(name).", [("error", "\(error)")])
    }
    let labels = ("original", "restored")
    var copy = restored
    let isSame = restored.serialized == snapshot
    let expected = try execute(call, named: name, on: &machine)
    guard original.serialized == snapshot else {
      throw CheckFailure(
        .snapshot, "An earlier copy of the state changed during \(name).",
        formatter.differences(snapshots: snapshot, original.serialized, labels: ("before", "after")),
        advice:
          "Snapshots are taken from a copy. Use value types, or copy a class instance before you change it."
      )
    }
    let actual = try execute(call, named: name, on: &copy)
    guard !isSame || actual != expected || copy.serialized != machine.serialized else { return }
    // Restoring also reorders sets, which is not the snapshot's fault.
    if formatter.haveEqualProperties(original, restored) {
      try requireSame(expected, actual, of: call, named: name)
      try requireSameState(machine, copy, after: name)
    }
    throw CheckFailure(
      .snapshot, "A snapshot does not restore the state before \(name).",
      formatter.differences(original, restored, labels: labels)
        + (actual == expected ? [] : formatter.differences(expected, actual, of: call, labels: labels)),
      advice: """
        Check that everything that can affect a result is both encoded and decoded.
        If the snapshot omits a cache on purpose, check that the cache can never be stale.
        """)
  }
}
