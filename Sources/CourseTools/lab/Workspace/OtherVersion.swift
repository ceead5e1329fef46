import Console
import Course
import Foundation

extension Context {
  /// Passes a command line to the checkout's own `lab` if the checkout is of another version, whose folders and formats
  /// an installed `lab` does not know. Returns nil if the versions are the same.
  func runOwnLabIfOtherVersion(_ rawArguments: [String]) throws -> ExitCode? {
    guard let version = checkout.courseVersion, version != .current else { return nil }
    let executable = Bundle.main.executableURL?.resolvingSymlinksInPath().path ?? ""
    // Only a mix of two versions builds a `lab` that differs from its manifest. Running it again would never end.
    guard !executable.hasPrefix(checkout.url(".build").resolvingSymlinksInPath().path + "/") else {
      throw CommandError.environment(
        "Package.swift is version \(version), but this `lab` was built from version \(CourseVersion.current);"
          + " finish updating the checkout, then use `swift run lab`")
    }
    terminal.printStatus(
      "This checkout is version \(version) of RaftLabs, so the command is forwarded to `swift run lab`.")
    let arguments = ["run", "--package-path", checkout.root.path, "lab"] + rawArguments
    let child = ChildProcess(program: try Toolchain.find().swift, arguments: arguments, output: .terminal)
    guard case .exited(let code) = try child.run() else { throw Interrupted() }
    return ExitCode(code)
  }
}
