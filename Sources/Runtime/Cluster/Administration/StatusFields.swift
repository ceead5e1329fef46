import Vocabulary

/// The `name:value` lines of a reply to `STATUS`. The values that programs read are part of the peer protocol, and must
/// not be reworded.
package struct StatusFields {
  private let fields: [Substring: Substring]

  package init(_ text: String) {
    let lines = text.split(whereSeparator: \.isNewline).map { $0.split(separator: ":", maxSplits: 1) }
    fields = Dictionary(lines.filter { $0.count == 2 }.map { ($0[0], $0[1]) }) { first, _ in first }
  }

  /// A field's value, which is empty if the field is missing.
  package subscript(name: Substring) -> Substring { fields[name] ?? "" }

  package func servers(_ name: Substring) -> ServerSet { servers(in: self[name]) }

  /// The configuration, without its learners.
  package var votingConfiguration: Configuration {
    let voters = self["configuration"].split(separator: ", learners").first ?? ""
    return Configuration(groups: voters.split(separator: "}").map(servers(in:)))
  }

  private func servers(in text: Substring) -> ServerSet {
    ServerSet(text.split { !$0.isNumber }.compactMap { Int($0).flatMap(ServerID.init(exactly:)) })
  }
}
