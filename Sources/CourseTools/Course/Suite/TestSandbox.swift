import Foundation

/// A place where one round of a suite runs with code that is not trusted: what starts the tests, and what they may use.
package protocol TestSandbox {
  /// The only folder that the tests write to.
  var folder: URL { get }
  /// The file for what the tests print.
  var output: URL { get }
  var limits: Limits { get }

  /// The command that starts the submission's servers in the sandbox; nil if they run in the test process.
  func serverCommand() throws -> [String]?
  /// The process that runs these tests of a build with this environment.
  func child(running tests: [String], of build: SuiteBuild, _ environment: [String: String]) throws -> Child
  /// Ends the process and everything that it started.
  func end(_ process: pid_t) -> Child.Ending
  /// Removes the folder.
  func remove() throws
}
