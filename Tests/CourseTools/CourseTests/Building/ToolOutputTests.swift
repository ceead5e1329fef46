import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course

@Suite("Paths and colors in the toolchain's output", .deadline)
struct ToolOutputTests {
  /// Runs the body with a course in `private/tmp/course`. As on a Mac, `tmp` is a link to `private/tmp`.
  private func withLinkedCourse(_ body: (_ linked: URL, _ real: URL) throws -> Void) throws {
    try withCheckout(of: ["private/tmp/course/Labs/A.swift"]) { folder in
      try folder.write(#"Package(name: "RaftLabs")"#, to: "private/tmp/course/Package.swift")
      try FileManager.default.createSymbolicLink(atPath: folder.url("tmp").path, withDestinationPath: "private/tmp")
      try body(folder.url("tmp/course"), folder.root.real.appending(path: "private/tmp/course"))
    }
  }

  @Test("a checkout that is reached through a link has its real path")
  func checkout() throws {
    try withLinkedCourse { linked, real in
      let found = try Checkout.containing(linked.appending(path: "Labs"))
      #expect(found.root.path == real.path)
    }
  }

  @Test("an error and a stack frame are in the package under either spelling of its path")
  func links() throws {
    try withLinkedCourse { linked, real in
      for spelling in [linked, real] {
        let output = CompilerOutput("\(spelling.path)/Labs/A.swift:1:1: error: wrong", of: linked.path)
        #expect(output.files == ["Labs/A.swift"])
        let frame = "0 0x1f f() + 4 in tests at \(spelling.path)/Labs/A.swift:8:1"
        for package in [linked, real] {
          #expect(CallStack(in: frame, of: package).frames.map(\.location) == ["Labs/A.swift:8"])
        }
      }
    }
  }

  @Test(
    "a path that only contains the package's path is kept",
    arguments: ["/other/course/Labs/A.swift", "/course-2/Labs/A.swift", "/usr/course/course/A.swift", "course/A.swift"])
  func otherFolders(path: String) {
    #expect(CompilerOutput("\(path):1:1: error: wrong", of: "/course").files == [path])
    #expect(PathShortener(URL(filePath: "/course")).relativePath(of: path) == nil)
  }

  @Test("only the leading folder is removed from a path")
  func repeatedFolder() {
    let output = CompilerOutput("/raft/Sources/raft/A.swift:1:1: error: cannot open '/raft/B.swift'", of: "/raft")
    #expect(output.summary == "Sources/raft/A.swift:1:1: error: cannot open 'B.swift'")
  }

  @Test("colored errors and warnings are the same as plain ones")
  func colors() throws {
    try withCheckout(of: []) { folder in
      try folder.write("func f() { var unused = 1 }\nlet votes: Int = missing\n", to: "Labs/A.swift")
      let outputs = try ["-color-diagnostics", "-no-color-diagnostics"].map { option in
        let log = folder.url("log.txt")
        let arguments = ["-typecheck", option, folder.url("Labs/A.swift").path]
        _ = try ChildProcess(program: Toolchain.find().program("swiftc"), arguments: arguments, output: .file(log))
          .run()
        let hasEscapeCharacter = try folder.bytes(of: "log.txt").contains(0x1B)
        #expect(hasEscapeCharacter == (option == "-color-diagnostics"))
        return CompilerOutput(contentsOf: log, of: folder.root.path)
      }
      #expect(outputs[0].files == ["Labs/A.swift"])
      #expect(outputs[0].summary == outputs[1].summary)
      #expect(outputs[0].warnings.count == 1 && outputs[0].warnings == outputs[1].warnings)
    }
  }

  @Test("a hyperlink keeps its text")
  func hyperlink() {
    let text = "[#\u{1B}]8;;https://docs.swift.org\u{1B}\\Group\u{1B}]8;;\u{1B}\\]"
    #expect(text.withoutEscapeSequences == "[#Group]")
  }
}
