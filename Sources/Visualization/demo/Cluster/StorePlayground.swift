import Checkers
import LessonPlaygrounds
import Linearizability
import Playground
import Simulator
import Vocabulary

#if LESSON_6
  import KeyValue
  import StoreHistory
#endif

/// A playground whose servers run the key-value store. No type conforms in a build without lesson 6.
protocol StorePlayground: AnyPlayground {
  /// All calls so far.
  var history: History<KeyValueModel> { get }

  /// Encodes an operation whose key and values are ASCII.
  func command(for input: KeyValueModel.Input) -> [UInt8]

  /// Decodes the operation of a call.
  func input(of call: Call) -> KeyValueModel.Input

  /// Decodes the result of a call, if it has one.
  func output(of call: Call) -> KeyValueModel.Output?

  /// Starts a server that has no configuration.
  mutating func startBlank(_ id: ServerID) throws

  /// Requests a membership change and returns the server's answer, or nil if the server is down or paused.
  mutating func change(_ change: MembershipChange, at id: ServerID) throws -> ChangeAnswer?
}

extension AnyPlayground {
  /// This playground, if its servers run the store.
  var store: (any StorePlayground)? { self as? any StorePlayground }
}

#if LESSON_6
  extension Playground: StorePlayground where Server: Service {
    var history: History<KeyValueModel> {
      cluster.history(input: KeyValueModel.Input.init, output: KeyValueModel.Output.init)
    }

    func command(for input: KeyValueModel.Input) -> [UInt8] {
      let command: StoreCommand =
        switch input {
        case .get(let key): .get(key)
        case .put(let key, let value): .put(key, Array(value.utf8))
        case .append(let key, let value): .append(key, Array(value.utf8))
        case .delete(let key): .delete(key)
        case .compareAndSwap(let key, let old, let new):
          .compareAndSwap(key, old.map { Array($0.utf8) }, Array(new.utf8))
        }
      return command.bytes
    }

    func input(of call: Call) -> KeyValueModel.Input { KeyValueModel.Input(call.command) }

    func output(of call: Call) -> KeyValueModel.Output? {
      if case .done(let result)? = call.outcome { KeyValueModel.Output(result) } else { nil }
    }

    mutating func startBlank(_ id: ServerID) throws { try cluster.startBlank(id) }

    mutating func change(_ change: MembershipChange, at id: ServerID) throws -> ChangeAnswer? {
      try cluster.change(change, at: id)
    }
  }
#endif
