import Foundation

extension Encodable {
  /// The value as indented JSON. The output is deterministic.
  package func json() throws -> String { try encoded(.prettyPrinted) }

  /// The value as single-line JSON.
  package func jsonLine() throws -> String { try encoded([]) }

  private func encoded(_ formatting: JSONEncoder.OutputFormatting) throws -> String {
    let encoder = JSONEncoder()
    encoder.outputFormatting = formatting.union([.sortedKeys, .withoutEscapingSlashes])
    return String(decoding: try encoder.encode(self), as: UTF8.self)
  }
}
