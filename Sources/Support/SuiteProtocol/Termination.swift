/// The way in which a test terminated its process.
package struct Termination: Codable, Equatable, Sendable {
  package enum Kind: String, Codable, Sendable {
    case trapped, exited, endless, crowded, memory, forged
  }

  private enum CodingKeys: String, CodingKey {
    case kind
    case words = "why"
  }

  package let kind: Kind
  /// A phrase that completes "The run …", such as `called exit`.
  package let words: String

  package init(kind: Kind, words: String) {
    self.kind = kind
    self.words = words
  }
}
