// How the playgrounds of lessons 6, 8 and 10 present the key-value store. Their buttons use a single key.
//
// If a server in the open form has an encoding of its own, its sessions are not shown.

#if LESSON_6 || LESSON_8 || LESSON_10
  import KeyValue
  import Playground
  import Simulator
  import StoreHistory
  import Vocabulary

  private let key = "a"

  extension Ability where Server: Service {
    /// The commands that client C1 executes. The client chooses the server itself.
    static var store: [Ability] {
      [
        call("put") { StoreCommand.put(key, Array($0.utf8)).bytes }
          .presented(as: "C1 writes “{value}”", [Presentation.Action("C1 writes", "put S1 {value}")]),
        call("append") { StoreCommand.append(key, Array($0.utf8)).bytes }
          .presented(as: "C1 appends “{value}”", [Presentation.Action("C1 appends", "append S1 {value}")]),
        call("get") { _ in Store.read }.presented(as: "C1 reads", [Presentation.Action("C1 reads", "get S1")]),
      ]
    }
  }

  extension Store {
    /// The command that reads the key.
    static var read: [UInt8] { StoreCommand.get(key).bytes }

    /// The key's value.
    var mark: Presentation.Mark {
      var copy = self
      return Self.mark(ofResult: copy.apply([Self.read]).first ?? [])
    }

    /// The key's value in a decoded snapshot.
    static func mark(in state: ReplicaState) -> Presentation.Mark {
      mark(ofResult: StoreResult.value(state.value(of: key)).bytes)
    }

    /// The key's value according to the result of `read`.
    static func mark(ofResult result: [UInt8]) -> Presentation.Mark {
      guard case .value(let value)? = try? StoreResult(result) else {
        return .field(label: "value of key \(key)", text: "unknown")
      }
      return .field(label: "value of key \(key)", text: value.map(StoreText.value) ?? "")
    }
  }

  extension Service {
    /// Each session's last request and cached result.
    var sessionMarks: [Presentation.Mark] {
      guard let state = try? ReplicaState(ofStore: stateMachineSnapshot?.data ?? []) else { return [] }
      let sessions = state.clients.map { session in
        let cached = session.result.map { ", \(StoreText.result($0))" } ?? ""
        return session.id.description
          + (session.lastRequest == 0 ? "" : ": last request #\(session.lastRequest)\(cached)")
      }
      return [.field(label: "sessions", text: sessions.joined(separator: "; "))]
    }
  }
#endif
