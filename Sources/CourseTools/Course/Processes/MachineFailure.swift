import Foundation

/// Thrown when the machine, and not the code under test, may have kept a build or a test from finishing.
package struct MachineFailure: LocalizedError, Equatable {
  /// For how long the grader waits for a stalled process.
  package static let maxStall = Duration.seconds(60)

  package static let stall = MachineFailure("a process was stopped, or waited for the disk, for more than a minute")
  package static let killed = MachineFailure("a process was killed repeatedly, possibly for lack of memory")

  package let reason: String

  package init(_ reason: String) { self.reason = reason }

  package var errorDescription: String? { reason }

  /// Throws if the disk is so full that a write may have failed.
  package static func requireFreeSpace(at folder: URL) throws {
    guard Platform.freeMebibytes(at: folder) > 64 else { throw MachineFailure("the grader's disk is full") }
  }
}
