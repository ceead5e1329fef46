// This file must compile with either form of the labs, so it decodes entries itself. If a server in the open form has
// an encoding of its own, its entries have no labels.

import Bytes
import KeyValue
import Simulator
import Vocabulary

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
    wording.presentation = presentation ?? Presentation()
    wording.presentation?.captions.append((.logs, "Each entry shows its term, request number and command."))
    wording.presentation?.entryLabel = { entry in
      if case .command(let bytes) = entry.content { try? StoreText.label(ofLogCommand: bytes) } else { nil }
    }
    return wording
  }
}

/// Describes the store's encoded commands and results.
package enum StoreText {
  private static let maxLength = 40

  static func command(_ bytes: [UInt8]) -> String? {
    guard let command = try? StoreCommand(bytes) else { return nil }
    let key = value(Array(command.key.utf8))
    return switch command {
    case .get: "get \(key)"
    case .put(_, let new): "\(key)=\(value(new))"
    case .append(_, let suffix): "\(key)+=\(value(suffix))"
    case .delete: "remove \(key)"
    case .compareAndSwap(_, let old, let new): "\(key)=\(value(new)) if \(old.map(value) ?? "unset")"
    }
  }

  /// A solution from course version 1 has no `StoreResult.description`, so this cannot use it.
  package static func result(_ bytes: [UInt8]) -> String {
    switch try? StoreResult(bytes) {
    case .value(let found)?: found.map { "the value \"\(value($0))\"" } ?? "no value"
    case .done?: "done"
    case .swapped(let isDone)?: isDone ? "swapped" : "not swapped"
    case .tooLong?: "refused (value too long)"
    case .notUnderstood?: "refused (malformed command)"
    case nil: bytes.contentInWords
    }
  }

  /// A result without the words around its value.
  package static func label(ofResult bytes: [UInt8]) -> String {
    if case .value(let found?)? = try? StoreResult(bytes) { "\"\(value(found))\"" } else { result(bytes) }
  }

  package static func isRefusal(_ bytes: [UInt8]) -> Bool {
    bytes == StoreResult.tooLong.bytes || bytes == StoreResult.notUnderstood.bytes
  }

  /// A value as one short line. Appends change the end of a long value, so that part is kept.
  package static func value(_ bytes: [UInt8]) -> String {
    let end = bytes.suffix(maxLength)
    guard end.allSatisfy({ $0 >= UInt8(ascii: " ") }) else { return "(\(bytes.sizeInWords))" }
    return (end.count < bytes.count ? "…" : "") + String(decoding: end.drop(while: UTF8.isContinuation), as: UTF8.self)
  }

  /// Describes an entry in the format of `LogCommand`.
  static func label(ofLogCommand bytes: [UInt8]) throws(Undecodable) -> String? {
    var reader = ByteReader(bytes[...])
    let (_, number, kind): (UInt64, UInt64, UInt8) = try (reader.number(), reader.number(), reader.byte())
    let rest = reader.remainder()
    // The kinds are 1, with three session limits, and 2, with a session and a command.
    if kind == 1, rest.count == 3 * 8 { return "#\(number) open" }
    return kind == 2 ? command(Array(rest.dropFirst(8))).map { "#\(number) \($0)" } : nil
  }
}
