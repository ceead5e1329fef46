/// Why a command fails: one line for a person, and an exit code for a script.
package struct CommandError: Error, Equatable {
  /// The kind of failure. Its number is the exit code.
  package enum Kind: Int32, Sendable {
    /// The command did what was asked, and the answer is no: a test or a check failed.
    case failed = 1
    /// The command line is not understood.
    case usage = 64
    /// Something outside the program is missing or fails: a tool, a folder, space on the disk.
    case environment = 70
    /// It is not known whether the command has done what was asked, or whether that will still be done.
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
