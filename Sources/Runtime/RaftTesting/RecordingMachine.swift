import Bytes
import Cluster
import KeyValue
import Reads

/// Wraps the state machine under test, so that a run reveals the order in which the cluster executed the calls.
///
/// It keeps the executed commands, and prefixes each result with how many there were.
struct RecordingMachine<Machine: ReadableMachine>: ReadableMachine {
  private(set) var machine = Machine()
  private(set) var commands: [[UInt8]] = []
  private var resultCountError: String?

  init() {}

  init(serialized bytes: [UInt8]) throws(Undecodable) {
    commands = try Batch(decoding: bytes).items
    machine = try Machine(serialized: commands.popLast() ?? [])
  }

  var serialized: [UInt8] { Batch(commands + [machine.serialized]).bytes }
  var fatalErrorMessage: String? { machine.fatalErrorMessage ?? resultCountError }

  mutating func apply(_ batch: [[UInt8]]) -> [[UInt8]] {
    let results = machine.apply(batch)
    if results.count != batch.count {
      resultCountError = "`apply` returned \(results.count) results for \(batch.count) commands"
    }
    return zip(batch, results).map { command, result in
      commands.append(command)
      return prefixed(result)
    }
  }

  func read(_ command: [UInt8]) -> [UInt8]? { machine.read(command).map(prefixed) }

  mutating func observe(_ event: ServerEvent) { machine.observe(event) }

  private func prefixed(_ result: [UInt8]) -> [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(number: UInt32(commands.count))
    return bytes + result
  }

  /// Splits a result into its prefix and the wrapped state machine's result.
  static func split(_ result: [UInt8]) -> (position: Int, result: [UInt8]) {
    var reader = ByteReader(result[...])
    return (Int((try? reader.number() as UInt32) ?? 0), reader.remainder())
  }
}
