import Simulator
import Vocabulary

extension CheckedCluster {
  /// The former name of `inject(_:from:to:)`.
  @available(*, deprecated, renamed: "inject(_:from:to:)")
  @discardableResult
  public mutating func hand(_ message: Message, from sender: ServerID, to receiver: ServerID) throws(Violation) -> Step
  { try inject(message, from: sender, to: receiver) }
}
