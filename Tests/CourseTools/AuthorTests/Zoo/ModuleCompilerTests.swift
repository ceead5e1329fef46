import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import author

@Suite("Compiling edited files of a package", .deadline)
struct ModuleCompilerTests {
  private static let original = "public struct A {\n  public init() {}\n  public func a() -> Int { 1 }\n}\n"

  /// A package with a module A, and a module B that imports it; A is compiled already.
  private func withPackage(_ body: (inout ModuleCompiler) throws -> Void) throws {
    try withCheckout(of: []) { package in
      try package.write(Self.original, to: "Sources/A/A.swift")
      try package.write("import A\n\npublic func b() -> Int { A().a() }\n", to: "Sources/B/B.swift")
      let built = try package.makeFolder("built")
      let swiftc = try #require(Toolchain.onPath("swiftc")).path
      func module(_ name: String, importing imports: Set<String>) -> CompilePlan.Module {
        CompilePlan.Module(
          name: name, sources: [package.url("Sources/\(name)/\(name).swift").standardizedFileURL.path],
          command: [swiftc, "-module-name", name, "-parse-as-library", "-I", built.path], imports: imports)
      }
      let plan = CompilePlan(
        modules: [module("A", importing: []), module("B", importing: ["A"])],
        tests: CompilePlan.Link(
          command: [], objects: ["/old/A.build/A.swift.o", "/old/A.build/Other.swift.o", "/old/B.build/B.swift.o"]))
      let ending = try ChildProcess(
        program: URL(filePath: swiftc),
        arguments: [
          "-module-name", "A", "-parse-as-library", "-emit-module", "-o", built.appending(path: "A.swiftmodule").path,
          package.url("Sources/A/A.swift").path,
        ], output: .file(package.url("log.txt"))
      ).run()
      #expect(ending == .exited(0))
      var compiler = ModuleCompiler(plan: plan, package: package.root, folder: try package.makeFolder("worker"))
      try body(&compiler)
      #expect(try package.text(of: "Sources/A/A.swift") == Self.original)
    }
  }

  /// The objects that were compiled, by the name of the file, among those that were there before.
  private func objects(_ outcome: ModuleCompiler.Outcome) -> [String]? {
    guard case .compiled(let objects) = outcome else { return nil }
    return objects.map { $0.hasPrefix("/old/") ? $0 : URL(filePath: $0).lastPathComponent }.sorted()
  }

  @Test("editing a body recompiles one file, and editing an interface recompiles the module and its dependents")
  func compiles() throws {
    try withPackage { compiler in
      func objects(with text: String) throws -> [String]? {
        self.objects(try compiler.compile(["Sources/A/A.swift": text]))
      }
      let body = try objects(with: Self.original.replacing("1", with: "2"))
      let interface = try objects(with: Self.original.replacing("public init", with: "var i = 3\n  public init"))
      let again = try objects(with: Self.original.replacing("1", with: "4"))
      #expect(body == ["/old/A.build/Other.swift.o", "/old/B.build/B.swift.o", "A.o"])
      // What the file was compiled to alone is not linked beside its module.
      #expect(interface == ["A.o", "B.o"])
      #expect(again == body)
    }
  }

  @Test("a compile error is reported with the file's path in the package")
  func breaks() throws {
    try withPackage { compiler in
      let outcome = try compiler.compile(["Sources/A/A.swift": Self.original.replacing("1", with: "\"\"")])
      guard case .broken(let output) = outcome else { return #expect(Bool(false), "it compiles") }
      #expect(output.files == ["Sources/A/A.swift"])
      // What another module calls is not there any more.
      let other = try compiler.compile(["Sources/A/A.swift": Self.original.replacing("a()", with: "c()")])
      #expect(objects(other) == nil)
    }
  }

  @Test("a file outside every module is an error")
  func strange() throws {
    try withPackage { compiler in
      #expect(throws: CommandError.self) { _ = try compiler.compile(["Sources/C/C.swift": ""]) }
    }
  }
}
