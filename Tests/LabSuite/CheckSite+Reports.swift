import Checkers
import Foundation
import SuiteProtocol

extension CheckSite {
  /// Makes every violation record its callers, if `lab` has started this process.
  static func recordCallers() {
    guard SuiteOptions.current.sourceOption != nil else { return }
    CheckHooks.callers = { Thread.callStackReturnAddresses.map(\.uintValue) }
  }

  /// The file and line, such as `Tests/1-LeaderElection/Votes.swift:33`.
  var place: String { CodeOrigin.place(path, line) }

  /// Whether the harness itself failed the test, for example because of an unexpected error.
  var isInHarness: Bool { ["Lab", "Scenario"].contains { path.hasSuffix("/LabSuite/\($0).swift") } }

  /// The callers as offsets into the binary that contains the tests, which do not depend on where it was loaded.
  var callerOffsets: [UInt] {
    let start = UInt(bitPattern: #dsohandle)
    // A return address belongs to the instruction after the call.
    return callers.filter { $0 > start }.map { $0 - start - 1 }
  }
}
