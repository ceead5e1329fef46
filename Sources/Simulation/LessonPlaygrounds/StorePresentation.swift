// How the playgrounds of lessons 6, 8 and 10 present the key-value store. Their buttons use a single key.
//
// This file must compile with either form of the labs, so it decodes snapshots itself. If a server in the open form has
// an encoding of its own, its sessions are not shown.

#if LESSON_6 || LESSON_8 || LESSON_10
  import Bytes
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

    /// The key's value according to the result of `read`.
    static func mark(ofResult result: [UInt8]) -> Presentation.Mark {
      guard case .value(let value)? = try? StoreResult(result) else {
        return .field(label: "value of key \(key)", text: "unknown")
      }
      return .field(label: "value of key \(key)", text: value.map(StoreText.value) ?? "")
    }
  }

  extension Service {
    /// Each session's last request and cached result, from a snapshot in the format of `Replica.serialized`.
    func sessionMarks(store: Store) -> [Presentation.Mark] {
      var reader = ByteReader((stateMachineSnapshot?.data ?? [])[...])
      guard let sessions = try? reader.sessions(), reader.remainder() == store.serialized else { return [] }
      return [.field(label: "sessions", text: sessions.joined(separator: "; "))]
    }
  }

  extension ByteReader {
    /// Reads the part of `Replica.serialized` that precedes the state machine, and describes each session.
    mutating func sessions() throws(Undecodable) -> [String] {
      // Skip the three limits and the log time.
      _ = try slice(4 * 8)
      var sessions: [String] = []
      for _ in 0..<(try number() as UInt64) {
        let (id, request, _): (UInt64, UInt64, UInt64) = try (number(), number(), number())
        let result = try byte() == 0 ? nil : try bytes(Int(clamping: try number() as UInt64))
        let cached = result.map { ", \(StoreText.result($0))" } ?? ""
        sessions.append("session \(id)\(request == 0 ? "" : ": last request #\(request)\(cached)")")
      }
      return sessions
    }
  }
#endif
