import KeyValue
import Simulator
import Vocabulary

// This file must compile with either form of the labs. If a server in the open form has an encoding of its own, its
// entries and snapshots are not decoded.

extension Wording {
  /// This wording with the store's commands and results instead of their sizes.
  package var forStore: Wording {
    var wording = self
    wording.command = { StoreText.command($0) ?? $0.sizeInWords }
    wording.outcome = { if case .done(let result) = $0 { StoreText.result(result) } else { $0.description } }
    wording.request = { request in
      guard case .command(let bytes, let session) = request.call, let command = StoreText.command(bytes) else {
        return request.description
      }
      let consistency = request.consistency.map { $0 == .stale ? ", stale" : ", linearizable" } ?? ""
      return "#\(request.number)\(session == .zero ? "" : " of session \(session)"), \(command)\(consistency)"
    }
    wording.response = { response in
      guard case .done(let result) = response.answer else { return response.description }
      return "#\(response.number) \(StoreText.result(result))"
    }
    wording.decoder.request = { request in
      guard case .command(let bytes, _) = request.call, let command = StoreText.command(bytes) else { return nil }
      return RecordData("Request", [.text("command", command)], label: command)
    }
    wording.decoder.response = { response in
      guard case .done(let bytes) = response.answer else { return nil }
      return RecordData("Response", label: StoreText.label(ofResult: bytes), isRefusal: StoreText.isRefusal(bytes))
    }
    wording.decoder.isRefusal = { StoreText.isRefusal($0) }
    wording.decoder.loggedRequest = { Request(loggedIn: $0) }
    wording.decoder.operation = { ReplicaState.Operation($0) }
    wording.decoder.state = { try? ReplicaState(ofStore: $0) }
    wording.presentation = presentation ?? Presentation()
    wording.presentation?.captions.append((.logs, "Each entry shows its term, request number and command."))
    wording.presentation?.entryLabel = { entry in
      guard let request = Request(loggedIn: entry) else { return nil }
      guard case .command(let bytes, _) = request.call else { return "#\(request.number) open" }
      return StoreText.command(bytes).map { "#\(request.number) \($0)" }
    }
    return wording
  }
}

/// Describes the store's encoded commands and results.
package enum StoreText {
  /// Names a command as a history of calls does.
  package static func command(_ bytes: [UInt8]) -> String? {
    guard let command = try? StoreCommand(bytes) else { return nil }
    let key = command.key.isEmpty ? "\"\"" : value(Array(command.key.utf8))
    return switch command {
    case .get: "get \(key)"
    case .put(_, let new): "put \(key) \(new.valueInWords)"
    case .append(_, let suffix): "append \(key) \(suffix.valueInWords)"
    case .delete: "delete \(key)"
    case .compareAndSwap(_, let old, let new): "swap \(key) \(old?.valueInWords ?? "nothing") for \(new.valueInWords)"
    }
  }

  /// A result in words. Unlike `StoreResult.description`, it shortens a long value.
  package static func result(_ bytes: [UInt8]) -> String {
    switch try? StoreResult(bytes) {
    case .value(let found)?: found.map { "the value \($0.valueInWords)" } ?? "no value"
    case .done?: "done"
    case .swapped(let isDone)?: isDone ? "swapped" : "not swapped"
    case .tooLong?: "refused (value too long)"
    case .notUnderstood?: "refused (malformed command)"
    case nil: bytes.contentInWords
    }
  }

  /// A result without the words around its value.
  package static func label(ofResult bytes: [UInt8]) -> String {
    if case .value(let found?)? = try? StoreResult(bytes) { found.valueInWords } else { result(bytes) }
  }

  package static func isRefusal(_ bytes: [UInt8]) -> Bool {
    bytes == StoreResult.tooLong.bytes || bytes == StoreResult.notUnderstood.bytes
  }

  /// A value as one short line, without quotation marks.
  package static func value(_ bytes: [UInt8]) -> String { bytes.valueText ?? bytes.valueInWords }
}
