/// The error thrown when a server cannot start from the contents of its disk.
public struct BootFailure: Error, Hashable, CustomStringConvertible {
  /// A message that identifies the unreadable data and suggests a remedy.
  public let description: String

  /// Creates an error with a human-readable message.
  public init(_ description: String) {
    self.description = description
  }
}
