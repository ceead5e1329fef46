import Foundation

/// An isolated environment for one test process that runs untrusted code.
package protocol TestSandbox {
  /// The only folder that the tests write to.
  var folder: URL { get }
  /// The file for what the tests print.
  var output: URL { get }
  var limits: Limits { get }

  /// The command that starts the submission's servers in the sandbox; nil if they run in the test process.
  func serverCommand() throws -> [String]?
  /// Creates the process that runs the given tests in the sandbox.
  func child(running tests: [String], with launcher: SuiteBuild.Launcher, _ environment: [String: String]) throws
    -> ChildProcess
  /// Terminates the process and its descendants.
  func terminate(_ process: pid_t) -> ChildProcess.ExitStatus
  /// Removes the folder.
  func remove() throws
}
