import Checkers
import KeyValue
import Playground
import Simulator
import StoreHistory
import Vocabulary

/// The challenge of lesson 6: a server that executes a retried command twice.
extension Flaw {
  static var lesson6: [Flaw] { [Flaw("6-retry", NoDuplicateCheck.self, in: .store(correct: Correct.erased))] }
}

private struct Correct: ServerWrapper {
  var server: KeyValueServer
  var marks: [Presentation.Mark] { server.server.machine.marks }
}

/// Executes every committed command on a store of its own, without consulting the sessions. It serves one client.
private struct NoDuplicateCheck: ServerWrapper {
  var server: KeyValueServer
  private var store = Store()
  var marks: [Presentation.Mark] { store.marks }

  init(server: KeyValueServer) { self.server = server }

  mutating func altering(_ effects: [Effect]) -> [Effect] {
    var results: [UInt64: [UInt8]] = [:]
    for case .apply(let entry, _) in effects {
      guard case .command(let bytes) = entry.content, let request = LogCommand(bytes),
        case .command(let command, _) = request.call
      else { continue }
      results[request.number] = store.apply([command]).first
    }
    return effects.map { effect in
      guard case .respond(let old, let client) = effect, let result = results[old.number] else { return effect }
      return .respond(Response(to: old.number, .done(result), members: old.members, asOf: old.membersIndex), to: client)
    }
  }
}

// MARK: The store, which lesson 8 also uses

extension AnyServer { package typealias Client = KeyValue.Client }

extension Flaw.Lesson {
  /// A lesson in which C1 calls the store and C2 reads at a chosen server. Their history must be linearizable.
  static func store(correct: @escaping AnyServer.Boot) -> Self {
    let commands: [Ability<AnyServer>] = [
      Ability("put", calling: { StoreCommand.put(key, Array($0.joined().utf8)).bytes }),
      Ability("append", calling: { StoreCommand.append(key, Array($0.joined().utf8)).bytes }),
      Ability("get", calling: { _ in get }),
      Ability("read") { cluster, id, _ in cluster.simulation.read(get, .linearizable, from: 2, at: id) },
    ]
    return Self(
      correct: correct, wording: Wording(showing: [], prompt: "").forStore, commands: commands,
      clients: { [Client(of: $0)] }, rules: { [RuleGroup(HistoryRules(), for: $0)] })
  }
}

private let key = "a"
private var get: [UInt8] { StoreCommand.get(key).bytes }

extension Store {
  var marks: [Presentation.Mark] {
    var copy = self
    guard case .value(let value)? = try? StoreResult(copy.apply([get])[0]) else { return [] }
    return [.field(label: "value of key \(key)", text: value.map(StoreText.value) ?? "")]
  }
}
