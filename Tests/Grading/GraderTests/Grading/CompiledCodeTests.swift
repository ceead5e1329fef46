import CompilerDriver
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Compiling and inspecting a submission", .deadline)
struct CompiledCodeTests {
  private static let interface = "import Swift\npublic enum Role {\n  case leader\n  public func next() -> M.Role\n}\n"

  @Test(
    "compiled tests are reused only if the submission's declarations cannot change their meaning",
    arguments: [
      ("import Swift", "import Foundation\nimport Swift", true),
      ("  case leader", "  case leader\n  public var isBusy: Swift.Bool {\n    get\n  }", true),
      ("import Swift", "extension M.Role {\n  public mutating func reset()\n}", true),
      ("  case leader", "  case leader\n  case other", false),
      ("  case leader", "  case leader\n  public func next(_ step: Swift.Int = 1)", false),
      ("import Swift", "public func require()", false), ("import Swift", "public struct Extra {\n}", false),
      ("import Swift", "extension M.Role : Swift.Comparable {\n}", false), ("func next", "mutating func next", false),
      ("  public func next() -> M.Role\n", "", false), ("import Swift", "@_exported import Foundation", false),
    ])
  func reusesCompiledTests(old: String, new: String, isReused: Bool) {
    let submittedInterface = ModuleInterface(Self.interface.replacing(old, with: new))
    #expect(
      submittedInterface.canReplace(ModuleInterface(Self.interface), for: "try require(role == .leader)") == isReused)
  }

  @Test("access to files is listed, but the runtime, arithmetic and debugging output are not")
  func listsSystemReferences() {
    let harmlessSymbols = [
      "swift_retain", "_swiftEmptyArrayStorage", "memcpy", "pow", "usleep", "exit", "fflush", "getenv",
    ]
    let debuggingSymbols = ["Foundation.FileHandle.standardError.getter", "Foundation.ProcessInfo.environment.getter"]
    #expect(SystemReferences(cSymbols: harmlessSymbols, swiftSymbols: debuggingSymbols).remark == nil)
    #expect(
      SystemReferences(cSymbols: harmlessSymbols + ["dlsym", "write"], swiftSymbols: []).names
        == ["dlsym", "getenv", "write"])
    let fileSymbols = ["Foundation.FileHandle.__allocating_init(forWritingAtPath: Swift.String)"]
    #expect(SystemReferences(cSymbols: [], swiftSymbols: fileSymbols).names == ["FileHandle.init"])
  }

  /// Runs a shell script in place of the compiler. `$1` is the output file.
  private func runFakeCompiler(_ script: String) throws {
    try withCheckout(of: []) { folder in
      var limits = Limits()
      limits.seconds = script.contains("sleep") ? 1 : 60
      var compiler = CompilerRunner(in: Folder(folder.root), sources: folder.root, limits: limits)
      try compiler.run(["/bin/sh", "-c", script, "-o", folder.url("product").path])
    }
  }

  @Test("a compiler that fails by itself is retried, and one that is always killed is not the student's fault")
  func classifiesCompilerFailures() throws {
    try runFakeCompiler(#"[ -e "$1" ] || { touch "$1"; exit 1; }"#)
    #expect(throws: MachineFailure.killed) { try runFakeCompiler("kill -9 $$") }
    #expect(throws: MachineFailure("the disk quota is exceeded")) {
      try runFakeCompiler("echo error: cannot write A.o: Disk quota exceeded; exit 1")
    }
    #expect(throws: BuildFailure.errors("A.swift:1:1: error: no")) {
      try runFakeCompiler("echo A.swift:1:1: error: no; exit 1")
    }
    #expect(throws: BuildFailure.limit("the compiler did not finish within 1 s")) {
      try runFakeCompiler("exec sleep 100")
    }
  }
}
