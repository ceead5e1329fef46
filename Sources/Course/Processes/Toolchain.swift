import Console
import Foundation

/// The Swift compiler that the command builds and tests with: the first on the PATH.
package struct Toolchain: Sendable {
  package let swift: URL

  package static func find() throws -> Toolchain {
    guard let swift = onPath("swift") else {
      throw Problem.environment("there is no `swift` on the PATH; install Swift 6.2 or later from swift.org")
    }
    return Toolchain(swift: swift)
  }

  /// The first program of this name on the PATH.
  package static func onPath(_ name: String) -> URL? {
    let folders = (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":")
    return folders.lazy
      .map { URL(fileURLWithPath: String($0), isDirectory: true).appending(path: name) }
      .first { FileManager.default.isExecutableFile(atPath: $0.path) }
  }

  /// A program that comes with the compiler.
  package func program(_ name: String) throws -> URL {
    let places = [swift, swift.resolvingSymlinksInPath()].map { $0.deletingLastPathComponent().appending(path: name) }
    guard let program = places.first(where: { FileManager.default.isExecutableFile(atPath: $0.path) }) else {
      throw Problem.environment("there is no `\(name)` beside \(swift.path); install the toolchain from swift.org")
    }
    return program
  }

  /// Whether a program can contain Swift's runtime, as the toolchains of swift.org allow on Linux.
  package var hasStaticRuntime: Bool {
    let root = swift.resolvingSymlinksInPath().deletingLastPathComponent().deletingLastPathComponent()
    return FileManager.default.fileExists(atPath: root.appending(path: "lib/swift_static/linux").path)
  }

  /// The file for what the compiler says about a build in a folder.
  package static func log(in folder: URL) -> URL { folder.appending(path: "build.txt") }

  /// Runs `swift build`, and returns the output of the compiler if it fails.
  package func build(
    _ arguments: [String], _ environment: [String: String], log folder: URL, of package: URL,
    while mayGoOn: (pid_t) -> Bool = { _ in true }
  ) throws -> CompilerOutput? {
    let log = Self.log(in: folder)
    let child = Child(program: swift, arguments: ["build"] + arguments, environment: environment, output: .file(log))
    guard try child.run(while: mayGoOn) != .exited(0) else { return nil }
    let output = CompilerOutput((try? String(contentsOf: log, encoding: .utf8)) ?? "", of: package.path)
    // Code can contain these words, too.
    guard !output.saysDiskIsFull || Platform.freeMebibytes(at: folder) > 64 else {
      throw Problem.environment("the disk is full: there is no space for the build")
    }
    return output
  }
}
