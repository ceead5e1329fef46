import Console
import Course
import Foundation

/// The changes that give version 1's grader the protections of the current one. None of them touches a test.
///
/// All paths and quoted code here are those of release a69725d. They must not follow renames in the current sources.
extension FirstRelease {
  /// Replaces a piece of text that occurs exactly once in a file.
  struct Patch {
    let path: String
    let old: String
    let new: String

    func apply(in package: Folder) throws {
      let text = try package.text(of: path)
      guard text.ranges(of: old).count == 1 else {
        throw CommandError.environment(
          "\(path) of that version cannot be patched. Report this to the authors of the course")
      }
      try package.write(text.replacing(old, with: new), to: path)
    }
  }

  /// The commands of this program that the patched grader calls, with one word on each line.
  static func environment(within limits: Limits) throws -> [String: String] {
    let grader = try Sandbox.currentExecutable.path
    // Tests run on Dispatch, which needs /proc. The old grader appends the rest of the policy and the test program.
    let confine = [grader, Confinement.name, "--read", "/proc", "--read", try Toolchain.find().libraries.path]
    let sandbox = [grader] + Supervisor.arguments(starting: confine, within: limits)
    let commands = ["RAFTLABS_SANDBOX": sandbox, "RAFTLABS_LINKER_CHECK": [grader, LinkerCheck.name]]
    return PackageBuild.inheritedEnvironment.merging(commands.mapValues { $0.joined(separator: "\n") }) { $1 }
  }

  static let patches: [Patch] = {
    let cell = "Sources/lab/Confinement/Cell.swift"
    let build = "Sources/lab/Children/SuiteBuild.swift"
    return [
      // A newer toolchain may have more warnings, and another default build system.
      Patch(path: "Package.swift", old: ", .treatAllWarnings(as: .error)", new: ""),
      Patch(path: build, old: #"["--package-path", "#, new: #"["--build-system", "native", "--package-path", "#),
      // The tests run under the current supervisor, in the current sandbox.
      Patch(path: cell, old: "let lab = try Self.ownProgram", new: #"let sandbox = graderCommand("RAFTLABS_SANDBOX")"#),
      Patch(path: cell, old: "program: lab,", new: "program: sandbox.program,"),
      Patch(path: cell, old: "[SuperviseRequest.name, lab.path, ConfineRequest.name]", new: "sandbox.arguments"),
      // The compiler's output is limited, and the object files are checked before they are linked.
      Patch(
        path: build, old: #"try build(["--explicit-target-dependency-import-check", "error"]) { process in"#,
        new: """
          try checkedBuild(["--explicit-target-dependency-import-check", "error"]) { process in
            if hasWrittenTooMuch(limits) { reason = "the compiler wrote too much" }
          """),
      Patch(path: build, old: "extension Toolchain {", new: additions + "\nextension Toolchain {"),
    ]
  }()

  private static let additions = #"""
    func graderCommand(_ variable: String) -> (program: URL, arguments: [String]) {
      let words = ProcessInfo.processInfo.environment[variable]!.components(separatedBy: "\n")
      return (URL(filePath: words[0]), Array(words.dropFirst()))
    }

    extension SuiteBuild {
      var modules: [Checkout] { own.map { Checkout(root: scratch.appending(path: "debug/\($0.name).build")) } }
      var log: URL { scratch.appending(path: "build.txt") }

      func compiled(_ suffix: String) -> [URL] { modules.flatMap { $0.files(in: "", endingIn: suffix).map($0.url) } }

      func hasWrittenTooMuch(_ limits: Limits) -> Bool {
        func size(_ file: URL) -> Int { (try? file.resourceValues(forKeys: [.fileSizeKey]).fileSize) ?? 0 }
        return size(log) > 64 << 20 || compiled(".o").map(size).reduce(0, +) > limits.diskMebibytes << 20
      }

      func checkedBuild(_ more: [String], while mayGoOn: (pid_t) -> Bool) throws -> CompilerOutput? {
        for file in [".o", ".swiftdeps", ".priors"].flatMap(compiled) { try FileManager.default.removeItem(at: file) }
        let arguments = ["--target", lesson.name] + more + options
        if let output = try toolchain.build(arguments, environment, log: scratch, of: package, while: mayGoOn) {
          return output
        }
        let check = graderCommand("RAFTLABS_LINKER_CHECK")
        let folders = modules.map(\.root.path)
        let ending = try Child(program: check.program, arguments: check.arguments + folders, output: .file(log)).run()
        if ending == .exited(0) { return try build(more, while: mayGoOn) }
        let text = try String(contentsOf: log, encoding: .utf8)
        guard ending == .exited(1) else { throw Problem.environment(text) }
        return CompilerOutput(text, of: package.path)
      }
    }
    """#
}
