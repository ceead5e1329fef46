import Vocabulary

/// The server for lab 4.
public typealias CompactingServer = VariantServer

extension VariantServer: CompactedLog {
  static let lab = 4
}
