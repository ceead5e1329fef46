import Vocabulary

/// The server for lab 2.
public typealias ReplicatingServer = VariantServer

extension VariantServer: ReplicatedLog {
  static let lab = 2
}
