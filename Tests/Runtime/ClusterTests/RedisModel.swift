import KeyValue
import Linearizability
import Simulator
import Vocabulary

@testable import Cluster

/// A workload of Redis commands on two keys, and a linearizability check of its results.
enum RedisModel {
  static let workload: Workload = { client, count, random in
    let key = Array("k\(random.below(2))".utf8)
    let value = Array("\(client.number).\(count) ".utf8)
    let command: KeyCommand =
      switch random.below(8) {
      case 0...2: KeyCommand(.get, [key])
      case 3, 4: KeyCommand(.set, [key, value])
      case 5: KeyCommand(transaction: [KeyCommand(.delete, [key]), KeyCommand(.append, [key, value])])
      default: KeyCommand(.append, [key, value])
      }
    return Batch([BatchedRequest(pipelines: [BatchedRequest.Pipeline(commands: [command])]).bytes]).bytes
  }

  /// Throws unless the clients' history is linearizable.
  static func checkLinearizability(of simulation: Simulation<TestCluster.ServerForSimulator>) throws {
    var history = History<KeyValueModel>()
    var operations: [Int: Int] = [:]
    // The starts and ends of all calls, in order.
    for moment in simulation.clients.moments {
      switch moment {
      case .began(let callIndex):
        let call = simulation.clients.calls[callIndex]
        operations[callIndex] = history.call(try input(of: call.command), by: call.client.number)
      case .ended(let callIndex):
        guard case .done(let result)? = simulation.clients.calls[callIndex].outcome,
          let operation = operations[callIndex]
        else { continue }
        history.finish(operation, with: try output(of: result))
      }
    }
    let verdict = LinearizabilityChecker(KeyValueModel(), bounds: Bounds(steps: 3_000_000)).check(history)
    guard case .linearizable = verdict else {
      throw HostRules.RuleViolation(rule: "Linearizability", description: "\(verdict)")
    }
  }

  private static func input(of bytes: [UInt8]) throws -> KeyValueModel.Input {
    let command = try BatchedRequest(decoding: try Batch(decoding: bytes).items[0]).pipelines[0].commands[0]
    let arguments = (command.commands.last ?? command).arguments.map { String(decoding: $0, as: UTF8.self) }
    let key = arguments[0]
    return switch command.operation {
    case .get: .get(key)
    case .append: .append(key, arguments[1])
    default: .put(key, arguments[1])
    }
  }

  private static func output(of bytes: [UInt8]) throws -> KeyValueModel.Output {
    let reply = try BatchedRequest.results(in: try Batch(decoding: bytes).items[0])[0].replies
    // Only GET returns a bulk string: "$", its length, a line break, and the value with another line break.
    guard reply.first == UInt8(ascii: "$") else { return .done }
    let value = reply.drop { $0 != 0x0A }.dropFirst()
    return .value(value.isEmpty ? nil : String(decoding: value.dropLast(2), as: UTF8.self))
  }
}
