import Vocabulary

/// The server for lab 5.
public typealias ReconfigurableServer = VariantServer

extension VariantServer: Reconfigurable {
  static let lab = 5
}
