import Console
import Foundation

/// A JSON value in a settings file. It knows its path, so that errors can name it.
package struct SettingsValue: Decodable {
  private enum Content {
    case null, other
    case flag(Bool)
    case number(Double)
    case text(String)
    case list([SettingsValue])
    case object([String: SettingsValue])
  }

  private var content: Content
  private let path: String

  package init(from decoder: any Decoder) throws {
    path = decoder.codingPath.map(\.stringValue.quoted).joined(separator: ".")
    let value = try decoder.singleValueContainer()
    content = Self.content(of: value)
  }

  private static func content(of value: any SingleValueDecodingContainer) -> Content {
    if value.decodeNil() { return .null }
    if let number = try? value.decode(Double.self) { return .number(number) }
    if let text = try? value.decode(String.self) { return .text(text) }
    if let list = try? value.decode([Self].self) { return .list(list) }
    if let fields = try? value.decode([String: Self].self) { return .object(fields) }
    if let flag = try? value.decode(Bool.self) { return .flag(flag) }
    return .other
  }

  /// Parses a JSON object. Comments and trailing commas are allowed.
  package init(parsing text: String) throws(Unreadable) {
    let decoder = JSONDecoder()
    decoder.allowsJSON5 = true
    let expected = "expected a JSON object, as in { \"weights\": { \"1\": 40, \"2\": 60 } }"
    do {
      self = try decoder.decode(Self.self, from: Data(text.utf8))
    } catch {
      guard !text.contains(where: "“”„‘’\u{A0}".contains) else {
        throw Unreadable("not valid JSON; replace its typographic quotes and no-break spaces with plain ones")
      }
      throw Unreadable(expected + (Self.errorLine(in: text).map { "; the syntax error is on line \($0)" } ?? ""))
    }
    guard case .object = content else { throw Unreadable(expected) }
    try Self.rejectDuplicateKeys(in: text)
  }

  /// On Linux, only `JSONSerialization` reports the position of an error, and it does not accept comments.
  private static func errorLine(in text: String) -> Int? {
    let bytes = Data(text.replacing(#///.*/#, with: "").utf8)
    do {
      _ = try JSONSerialization.jsonObject(with: bytes)
      return nil
    } catch {
      let message = (error as NSError).userInfo[NSDebugDescriptionErrorKey] as? String ?? ""
      guard let position = message.firstMatch(of: /(line|character) (\d+)/), let number = Int(position.2) else {
        return nil
      }
      return position.1 == "line" ? number : bytes.prefix(number).count { $0 == 0x0A } + 1
    }
  }

  /// `JSONDecoder` silently keeps one of two equal keys.
  private static func rejectDuplicateKeys(in text: String) throws(Unreadable) {
    var objects: [Set<Substring>] = []
    for token in text.matches(of: #///.*|/\*[\s\S]*?\*/|("(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\w+)(\s*:)?|[{}]/#) {
      if token.0 == "{" { objects.append([]) }
      if token.0 == "}" { _ = objects.popLast() }
      guard let rawKey = token.1, token.2 != nil, !objects.isEmpty else { continue }
      let key = "\"'".contains(rawKey.prefix(1)) ? rawKey.dropFirst().dropLast() : rawKey
      guard objects[objects.count - 1].insert(key).inserted else { throw Unreadable("\(key.quoted) is set twice") }
    }
  }

  package subscript(key: String) -> SettingsValue? {
    if case .object(let fields) = content { fields[key] } else { nil }
  }

  package var isNull: Bool { if case .null = content { true } else { false } }

  /// The object without its null fields.
  package var withoutNulls: SettingsValue {
    var value = self
    if case .object(let fields) = content { value.content = .object(fields.filter { !$0.value.isNull }) }
    return value
  }

  /// This value with the changes in another. Objects are merged key by key; anything else, including `{}`, replaces.
  package func applying(_ changes: SettingsValue) -> SettingsValue {
    guard case .object(let old) = content, case .object(let new) = changes.content, !new.isEmpty || path.isEmpty else {
      return changes
    }
    var value = self
    value.content = .object(old.merging(new) { $0.applying($1) })
    return value
  }

  /// The paths of the settings in this value that its replacement omits. Null and `{}` clear a setting explicitly.
  package func paths(missingFrom replacement: SettingsValue?) -> [String] {
    guard let replacement else { return [path] }
    guard let fields = try? fields(), (try? replacement.fields().isEmpty) == false else { return [] }
    return fields.flatMap { $0.value.paths(missingFrom: replacement[$0.key]) }
  }

  package func fields() throws(Unreadable) -> [(key: String, value: SettingsValue)] {
    guard case .object(let fields) = content else { throw Unreadable("\(path) must be an object in { }") }
    return fields.sorted { $0.key < $1.key }
  }

  /// Refuses any other key.
  package func requireKnownKeys(_ known: [String]) throws(Unreadable) {
    guard let other = try fields().map(\.key).first(where: { !known.contains($0) }) else { return }
    throw Unreadable(
      "unknown setting \(other.quoted)\(path.isEmpty ? "" : " in \(path)"); expected \(known.joined(separator: ", "))"
        + Spelling.suggestion(for: other, among: known))
  }

  package func number() throws(Unreadable) -> Double {
    guard case .number(let number) = content, (0...1e9).contains(number) else {
      throw Unreadable("\(path) must be a non-negative number, without quotes or a % sign")
    }
    return number
  }

  package func percentage() throws(Unreadable) -> Int {
    guard case .number(let number) = content, let integer = Int(exactly: number), (0...100).contains(integer) else {
      throw Unreadable("\(path) must be a whole number from 0 to 100, without quotes or a % sign")
    }
    return integer
  }

  package func flag() throws(Unreadable) -> Bool {
    guard case .flag(let flag) = content else { throw Unreadable("\(path) must be true or false, without quotes") }
    return flag
  }

  package func text() throws(Unreadable) -> String {
    guard case .text(let text) = content, text.contains(where: { $0.isLetter || $0.isNumber }) else {
      throw Unreadable("\(path) must be text in quotes")
    }
    return text
  }

  package func textOrNull() throws(Unreadable) -> String? { isNull ? nil : try text() }

  /// One text, or a list of them.
  package func texts() throws(Unreadable) -> [String] {
    guard case .list(let values) = content, !values.isEmpty else { return [try text()] }
    return try values.map { value throws(Unreadable) in try value.text() }
  }
}
