/// The form of a result.
package enum OutputFormat: String, CaseIterable, Sendable {
  /// Text for a person.
  case text
  /// JSON for a program.
  case json
}
