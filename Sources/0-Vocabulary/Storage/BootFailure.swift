/// A server cannot start from what is on its disk.
public struct BootFailure: Error, Hashable, CustomStringConvertible {
  /// What cannot be read, where, and what to do.
  public let description: String

  /// A failure, in words for a person.
  public init(_ description: String) {
    self.description = description
  }
}
