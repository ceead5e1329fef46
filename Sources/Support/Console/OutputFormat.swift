/// The format in which a command prints its result.
package enum OutputFormat: String, CaseIterable, Sendable {
  /// Human-readable text.
  case text
  /// Machine-readable JSON.
  case json
}
