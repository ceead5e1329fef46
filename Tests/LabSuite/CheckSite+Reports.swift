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
  var fileAndLine: String { CodeOrigin.fileAndLine(path, line) }

  /// Whether the harness itself failed the test, for example because of an unexpected error.
  var isInHarness: Bool {
    ["Lab+Runs", "Lab+Failures", "Scenario"].contains { path.hasSuffix("/LabSuite/\($0).swift") }
  }

  /// The callers as offsets into the binary that contains the tests, which do not depend on where it was loaded.
  var callerOffsets: [UInt] {
    guard let start = Self.binaryStart else { return [] }
    // A return address belongs to the instruction after the call.
    return callers.filter { $0 > start }.map { $0 - start - 1 }
  }

  /// The address at which the binary was loaded. Swift's Glibc module does not declare `dladdr`, so it is looked up.
  private static let binaryStart: UInt? = {
    typealias Lookup = @convention(c) (UnsafeRawPointer, UnsafeMutablePointer<UInt>) -> Int32
    // A `Dl_info` consists of four pointers, of which the second is the start.
    var info = [UInt](repeating: 0, count: 4)
    let dladdr = dlsym(dlopen(nil, RTLD_NOW), "dladdr").map { unsafeBitCast($0, to: Lookup.self) }
    guard let dladdr, dladdr(#dsohandle, &info) != 0 else { return nil }
    return info[1]
  }()
}
