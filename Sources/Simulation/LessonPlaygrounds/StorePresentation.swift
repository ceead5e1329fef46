// How the playgrounds of lessons 6 and 8 present the key-value store. They use a single key.
//
// This file must compile with either form of the labs, so it decodes entries and snapshots itself. If a server in the
// open form has encodings of its own, its entries have no labels, and its sessions are not shown.

#if LESSON_6 || LESSON_8
  import Bytes
  import KeyValue
  import Playground
  import Simulator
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

  extension Wording {
    /// This wording with the store's commands and results instead of their sizes.
    var forStore: Wording {
      var wording = self
      wording.command = { words(forCommand: $0) ?? $0.sizeInWords }
      wording.outcome = { if case .done(let result) = $0 { words(forResult: result) } else { $0.description } }
      wording.request = { request in
        guard case .command(let bytes, let session) = request.call, let command = words(forCommand: bytes) else {
          return request.description
        }
        let consistency = request.consistency.map { $0 == .stale ? ", stale" : ", linearizable" } ?? ""
        return "#\(request.number)\(session == .zero ? "" : " of session \(session)"), \(command)\(consistency)"
      }
      wording.response = { response in
        guard case .done(let result) = response.answer else { return response.description }
        return "#\(response.number) \(words(forResult: result))"
      }
      wording.presentation?.captions.append((.logs, "Each entry shows its term, request number and command."))
      wording.presentation?.entryLabel = { entry in
        if case .command(let bytes) = entry.content { try? label(ofLogCommand: bytes) } else { nil }
      }
      return wording
    }
  }

  extension Store {
    /// The command that reads the key.
    static var read: [UInt8] { StoreCommand.get(key).bytes }

    /// The key's value.
    var mark: Presentation.Mark {
      var copy = self
      guard case .value(let value)? = try? StoreResult(copy.apply([Self.read]).first ?? []) else {
        return .field(label: "value of key \(key)", text: "unknown")
      }
      return .field(label: "value of key \(key)", text: value.map(text) ?? "")
    }
  }

  extension Service {
    /// Each session's last request and cached result, from a snapshot in the format of `Replica.serialized`.
    func sessionMarks(store: Store) -> [Presentation.Mark] {
      guard let data = stateMachineSnapshot?.data, let sessions = try? sessions(in: data, before: store.serialized)
      else { return [] }
      return [.field(label: "sessions", text: sessions.joined(separator: "; "))]
    }
  }

  private func sessions(in snapshot: [UInt8], before store: [UInt8]) throws(Undecodable) -> [String]? {
    var reader = ByteReader(snapshot[...])
    // Skip the three limits and the log time.
    _ = try reader.slice(4 * 8)
    var sessions: [String] = []
    for _ in 0..<(try reader.number() as UInt64) {
      let (id, number, _): (UInt64, UInt64, UInt64) = try (reader.number(), reader.number(), reader.number())
      let result = try reader.byte() == 0 ? nil : try reader.bytes(Int(clamping: try reader.number() as UInt64))
      let cached = result.map { ", \(words(forResult: $0))" } ?? ""
      sessions.append("session \(id)\(number == 0 ? "" : ": last request #\(number)\(cached)")")
    }
    return reader.remainder() == store ? sessions : nil
  }

  /// Describes an entry in the format of `LogCommand`.
  private func label(ofLogCommand bytes: [UInt8]) throws(Undecodable) -> String? {
    var reader = ByteReader(bytes[...])
    let (_, number, kind): (UInt64, UInt64, UInt8) = try (reader.number(), reader.number(), reader.byte())
    let rest = reader.remainder()
    // The kinds are 1, with three session limits, and 2, with a session and a command.
    if kind == 1, rest.count == 3 * 8 { return "#\(number) open" }
    return kind == 2 ? words(forCommand: Array(rest.dropFirst(8))).map { "#\(number) \($0)" } : nil
  }

  private func words(forCommand bytes: [UInt8]) -> String? {
    switch try? StoreCommand(bytes) {
    case .get(let key)?: "get \(key)"
    case .put(let key, let value)?: "\(key)=\(text(value))"
    case .append(let key, let value)?: "\(key)+=\(text(value))"
    default: nil
    }
  }

  private func words(forResult bytes: [UInt8]) -> String {
    if case .value(let value?)? = try? StoreResult(bytes) { return "the value \"\(text(value))\"" }
    return (try? StoreResult(bytes))?.description ?? bytes.sizeInWords
  }

  private func text(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }
#endif
