/// The kind of state machine that a cluster replicates. Each kind would misread the commands of the others.
///
/// Two services of one kind differ in their cluster names. Swift type names play no part, so a type can be renamed.
package enum ServiceKind: String, CaseIterable, Sendable {
  // The raw values are stored, and greetings encode the order of the cases.
  case keyValue = "key-value"
  case typed
  case byteLevel = "byte-level"

  /// The kind as a noun phrase.
  package var name: String {
    switch self {
    case .keyValue: "the built-in key-value store"
    case .typed: "a RaftNode service"
    case .byteLevel: "a byte-level state machine"
    }
  }
}

extension Set<ServiceKind> {
  /// The kinds as alternatives in a sentence.
  package var names: String { ServiceKind.allCases.filter(contains).map(\.name).joined(separator: " or ") }

  /// The kind, if there is exactly one.
  package var only: ServiceKind? { count == 1 ? first : nil }
}
