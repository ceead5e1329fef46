import Console
import Course
import Foundation

/// Links the test executable. It asks the compiler driver for the linker command once, and then calls the linker
/// directly, which is faster.
struct Linker: Sendable {
  /// The arguments before and after the object files.
  private let leadingArguments: [String]
  private let trailingArguments: [String]

  /// - Parameter keepsDebugInfo: whether backtraces need source locations, which make linking slower.
  init(of plan: CompilePlan, in folder: URL, keepsDebugInfo: Bool = false) throws {
    guard let tests = plan.tests else {
      throw CommandError.environment("the build plan has no command that links the tests")
    }
    let log = folder.appending(path: "linker.txt")
    let options = ["-use-ld=lld", "-v"] + (keepsDebugInfo ? [] : ["-Xlinker", "--strip-debug"])
    // Use a separate output path, so that the build's own executable is not overwritten.
    let output = ["-o", folder.appending(path: "linked").path]
    let driver = ChildProcess(
      program: URL(filePath: tests.command[0]), arguments: options + tests.command.dropFirst() + output,
      output: .file(log))
    // On a busy machine, the driver occasionally omits the libraries from the linker command, so retry.
    for _ in 1...3 where try driver.run() == .exited(0) {
      let lines = try String(contentsOf: log, encoding: .utf8).lines
      guard let arguments = Self.command(in: lines),
        let first = arguments.firstIndex(where: tests.objects.contains),
        let last = arguments.lastIndex(where: tests.objects.contains)
      else { break }
      (leadingArguments, trailingArguments) = (Array(arguments[..<first]), Array(arguments[(last + 1)...]))
      return
    }
    throw Self.failure(log)
  }

  /// Links a program from these objects.
  func link(_ objects: [String], to program: URL) throws {
    try? FileManager.default.removeItem(at: program)
    let log = program.appendingPathExtension("txt")
    // The linker uses the last `-o` option.
    let arguments = leadingArguments.dropFirst() + objects + trailingArguments + ["-o", program.path]
    let linker = ChildProcess(
      program: URL(filePath: leadingArguments[0]), arguments: Array(arguments), output: .file(log))
    guard try linker.run() == .exited(0) else { throw Self.failure(log) }
  }

  /// The driver's last command. A long command uses a response file, whose contents the driver prints below it.
  private static func command(in lines: [Substring]) -> [String]? {
    guard let index = lines.lastIndex(where: { $0.hasPrefix(" \"") }) else { return nil }
    let responseFileArguments = lines[index...].first { $0.hasPrefix("\"") }?.shellWords
    return lines[index].shellWords.flatMap { $0.hasPrefix("@") ? responseFileArguments ?? [$0] : [$0] }
  }

  private static func failure(_ log: URL) -> CommandError {
    let output = (try? String(contentsOf: log, encoding: .utf8)) ?? ""
    let end = output.lines.suffix(20).map { String($0).shortened(to: 400) }
    return .environment("cannot link the tests:\n\(end.joined(separator: "\n"))")
  }
}
