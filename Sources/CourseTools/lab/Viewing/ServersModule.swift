import Console
import Course
import Foundation

/// The servers of a lesson as a WebAssembly module, with the simulator and the rules: it runs in a page.
struct ServersModule {
  private let lesson: Lesson
  private let own: [Lesson]
  private let checkout: Checkout
  private let folder: URL

  private static let exports = "begin order obey recorded recorded_length"
  /// The modules that do not depend on a lesson, lowest first.
  private static let surroundings = ["Vocabulary", "Bytes", "Holes", "Simulator", "Checkers", "Playground"]
  private static let playgrounds = Layout.folder(of: "LessonPlaygrounds")
  private static let script = "\(Layout.folder(of: "WebAssembly"))/build"
  /// The exit status of the build where the toolchain cannot make such modules.
  private static let missingPart: Int32 = 3

  /// The servers of a lesson, made from this code.
  init(of lesson: Lesson, from source: CodeSource, in checkout: Checkout) throws {
    self.lesson = lesson
    self.checkout = checkout
    own = checkout.ownLessons(for: lesson, source)
    folder = try checkout.makeFolder(".build/lab/web")
  }

  /// Builds the module, and returns its bytes. Nil if the code does not compile: the output says why.
  func build(on terminal: Terminal) throws -> (module: Data?, output: CompilerOutput) {
    try FolderLock.hold(folder, on: terminal) {
      let log = folder.appending(path: "build.txt")
      // An archive, and a repository that was made from one, may have lost the file's right to be executed.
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

  /// The modules with their sources, each after those that it imports.
  private var modules: [String] {
    let lessons = lesson.stack.map {
      "\($0.name)=\(own.contains($0) ? $0.labFolder : $0.sourceFolder)"
    }
    let name = "Lesson\(lesson.number)"
    let exports = "\(name)=\(Self.playgrounds)/WebAssembly/Exports.swift,\(Self.playgrounds)/\(name).swift"
    return Self.surroundings.map { "\($0)=\(Layout.folder(of: $0))" } + lessons + [exports]
  }
}
