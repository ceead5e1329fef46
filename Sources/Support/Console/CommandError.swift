/// A command's failure: a message for the user and an exit code for scripts.
package struct CommandError: Error, Equatable {
  /// The kind of failure. The raw value is the exit code.
  package enum Kind: Int32, Sendable {
    /// The command ran, but a test or check failed.
    case failed = 1
    /// The command line is invalid.
    case usage = 64
    /// An external resource is missing or failed, such as a tool, a folder or the disk.
    case environment = 70
    /// The outcome is unknown: the operation may have taken effect, or may still do so.
    case unknown = 75
  }

  package let kind: Kind
  package let message: String

  package init(kind: Kind, message: String) {
    self.kind = kind
    self.message = message
  }

  package static func failed(_ message: String) -> CommandError { CommandError(kind: .failed, message: message) }
  package static func usage(_ message: String) -> CommandError { CommandError(kind: .usage, message: message) }
  package static func environment(_ message: String) -> CommandError {
    CommandError(kind: .environment, message: message)
  }
}
