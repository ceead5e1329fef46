import Console
import Course
import Foundation

/// Builds a lesson's servers, the simulator and the checkers into a WebAssembly module for `lab play`.
struct ServersModule {
  private let lesson: Lesson
  private let own: [Lesson]
  private let checkout: Checkout
  private let folder: URL

  private static let exports = "begin order obey recorded recorded_length"
  /// The modules that do not depend on a lesson, in dependency order.
  private static let surroundings = ["Vocabulary", "Bytes", "Holes", "Simulator", "Checkers", "Playground"]
  private static let playgrounds = Layout.folder(of: "LessonPlaygrounds")
  private static let script = "\(Layout.folder(of: "WebAssembly"))/build"
  /// The build script's exit status if the toolchain cannot target WebAssembly.
  private static let missingPart: Int32 = 3

  /// Prepares to build a lesson's servers from the given source.
  init(of lesson: Lesson, from source: CodeSource, in checkout: Checkout) throws {
    self.lesson = lesson
    self.checkout = checkout
    own = checkout.ownLessons(for: lesson, source)
    folder = try checkout.makeFolder(".build/lab/web")
  }

  /// Builds the module and returns its bytes, or nil and the compiler's errors if the build fails.
  func build(on terminal: Terminal) throws -> (module: Data?, output: CompilerOutput) {
    try FolderLock.hold(folder, on: terminal) {
      let log = folder.appending(path: "build.txt")
      // Run the script through bash, because an archive may not have preserved its executable bit.
      let script = Child(
        program: URL(filePath: "/usr/bin/env"),
        arguments: ["bash", checkout.url(Self.script).path, folder.path, Self.exports] + modules,
        output: .file(log))
      var progress = BuildProgress(log: log, on: terminal)
      let ending = try progress.follow(script)
      let words = (try? String(contentsOf: log, encoding: .utf8)) ?? ""
      if ending == .exited(Self.missingPart) { throw CommandError.environment(words.trimmed) }
      let module = ending == .exited(0) ? try? Data(contentsOf: folder.appending(path: "run.wasm")) : nil
      return (module, CompilerOutput(words, of: checkout.root.path))
    }
  }

  /// The modules and their sources, in dependency order.
  private var modules: [String] {
    let lessons = lesson.stack.map {
      "\($0.name)=\(own.contains($0) ? $0.labFolder : $0.sourceFolder)"
    }
    let name = "Lesson\(lesson.number)"
    let exports = "\(name)=\(Self.playgrounds)/WebAssembly/Exports.swift,\(Self.playgrounds)/\(name).swift"
    return Self.surroundings.map { "\($0)=\(Layout.folder(of: $0))" } + lessons + [exports]
  }
}
