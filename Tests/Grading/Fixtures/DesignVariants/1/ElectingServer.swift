import Vocabulary

/// The server for lab 1.
public typealias ElectingServer = VariantServer

extension VariantServer: RaftServer {
  static let lab = 1
}
