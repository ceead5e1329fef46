/// The way in which a test terminated its process.
package struct Termination: Codable, Equatable, Sendable {
  package enum Kind: String, Codable, Sendable {
    case trapped, exited
    case timedOut = "endless"
    /// It exceeded a limit other than time or memory, such as that on processes or disk space.
    case resourceLimit = "crowded"
    case memory, forged
  }

  private enum CodingKeys: String, CodingKey {
    case kind
    case reason = "why"
  }

  package let kind: Kind
  /// A phrase that completes "The run …", such as `called exit`.
  package let reason: String

  package init(kind: Kind, reason: String) {
    self.kind = kind
    self.reason = reason
  }
}
