import CompilerDriver
import Console
import Course
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import author

/// `ModuleBuild` builds a package by calling the compiler directly. A `ModuleCompiler` compiles edited files on top of
/// (`above`) that build, in a folder of its own.
@Suite("Building a package and its edits without a build system", .deadline)
struct ModuleCompilerTests {
  private static let editedPath = "Sources/A/A.swift"
  private static let original = "public struct A {\n  public init() {}\n  public func a() -> Int { 1 }\n}\n"

  /// A program that prints a number from module B, which imports A. Nothing depends on C.
  private static let packageFiles = [
    "Package.swift": """
    // swift-tools-version: 6.2
    import PackageDescription
    let package = Package(name: "Toy", targets: [
      .target(name: "A", path: "Sources/A", exclude: ["Draft.swift"], swiftSettings: [.unsafeFlags(["-O"])]),
      .target(name: "C", path: "Sources/C"),
      .target(name: "B", dependencies: ["A"], path: "Sources/B", swiftSettings: [
        .define("WANTED"), .define("UNWANTED", .when(configuration: .release)),
      ]),
      .executableTarget(name: "print-b", dependencies: ["B"], path: "Sources/Main"),
    ])
    """,
    editedPath: original,
    "Sources/A/Ten.swift": "package func ten() -> Int { 10 }",
    "Sources/A/Draft.swift": "struct {",
    "Sources/B/B.swift": "import A\n#if WANTED && !UNWANTED\npublic func b() -> Int { A().a() + ten() }\n#endif",
    "Sources/B/main.swift": #"print("SwiftPM never runs this")"#,
    "Sources/C/C.swift": "",
    "Sources/Main/main.swift": "import B\nprint(b())",
  ]

  private func withPackage(_ body: (Checkout) throws -> Void) throws {
    try withCheckout(of: []) { package in
      for (path, text) in Self.packageFiles { try package.write(text, to: path) }
      try body(package)
    }
  }

  private func build(_ package: Checkout) throws -> ModuleBuild {
    let environment = PackageBuild.inheritedEnvironment
    let build = try ModuleBuild(["print-b"], of: package, environment: environment, in: package.subfolder("built"))
    try build.update(on: .silent) { .failed($0) }
    return build
  }

  private func output(of program: URL) throws -> String? { try ChildProcess.output(of: program, [])?.trimmed }

  @Test("an edit recompiles one file, or its module and the dependents, and leaves the package's build alone")
  func edits() throws {
    try withPackage { package in
      let build = try build(package)
      var compiler = ModuleCompiler(above: build, of: package, in: package.subfolder("worker"))
      func expectEdit(
        replacing old: String, with new: String, prints expected: String, compiling objects: [String]
      ) throws {
        let program = package.url("worker/program")
        try compiler.build(
          build.module("print-b"), with: [Self.editedPath: Self.original.replacing(old, with: new)], to: program)
        #expect(try output(of: program) == expected)
        #expect(package.files(in: "worker/products", endingIn: ".o") == objects)
      }
      try expectEdit(replacing: "{ 1 }", with: "{ 2 }", prints: "12", compiling: ["A/A.o"])
      try expectEdit(
        replacing: "{ 1 }", with: "{ i }\n  var i = 3", prints: "13",
        compiling: ["A/A.o", "B/B.o", "print-b/print-b.o"])
      try expectEdit(replacing: "{ 1 }", with: "{ 4 }", prints: "14", compiling: ["A/A.o"])
      #expect(try output(of: build.program("print-b")) == "11")
    }
  }

  @Test("a file that uses a macro can be edited too")
  func macro() throws {
    try withPackage { package in
      let original = Self.original + "enum Context { @TaskLocal static var depth = 0 }\n"
      try package.write(original, to: Self.editedPath)
      let build = try build(package)
      var compiler = ModuleCompiler(above: build, of: package, in: package.subfolder("worker"))
      let texts = [Self.editedPath: original.replacing("{ 1 }", with: "{ 2 + Context.depth }")]
      try compiler.build(build.module("print-b"), with: texts, to: package.url("program"))
      #expect(try output(of: package.url("program")) == "12")
      #expect(package.files(in: "worker/products", endingIn: ".o") == ["A/A.o"])
    }
  }

  @Test("with the course's own manifest, an edit in a function body recompiles only its file")
  func realManifest() throws {
    try withCheckout(of: []) { scratch in
      // `Bytes` has the same compiler settings as the lessons, and no dependencies to build first.
      let build = try ModuleBuild(
        ["Bytes"], of: .repository, environment: PackageBuild.inheritedEnvironment, in: scratch.subfolder("built"))
      let path = "\(Layout.folder(of: "Bytes"))/ByteReader.swift"
      var compiler = ModuleCompiler(above: build, of: .repository, in: scratch.subfolder("worker"))
      let text = try Checkout.repository.text(of: path)
      let edited = text.replacing("defer { offset = all.count }", with: "defer { offset = all.count - 1 }")
      try #require(edited != text)
      try compiler.compile(build.modules, with: [path: edited])
      #expect(scratch.files(in: "worker/products", endingIn: ".o") == ["Bytes/ByteReader.o"])
    }
  }

  @Test("an option that the compiler's frontend rejects stops the command, instead of recompiling the module")
  func rejectedOption() throws {
    try withPackage { package in
      let manifest = try package.text(of: "Package.swift")
      try package.write(manifest.replacing(#""-O""#, with: #""-O", "-no-static-stdlib""#), to: "Package.swift")
      let build = try build(package)
      var compiler = ModuleCompiler(above: build, of: package, in: package.subfolder("worker"))
      let error = #expect(throws: CommandError.self) {
        try compiler.build(build.module("print-b"), with: [Self.editedPath: Self.original], to: package.url("program"))
      }
      #expect(error?.message.contains("-no-static-stdlib") == true)
    }
  }

  @Test("an edit that does not compile, or that belongs to no module, is an error")
  func brokenEdits() throws {
    try withPackage { package in
      let build = try build(package)
      var compiler = ModuleCompiler(above: build, of: package, in: package.subfolder("worker"))
      for (text, expected) in [
        (Self.original.replacing("1", with: "true"), "\(Self.editedPath):3:"),
        (Self.original.replacing("a()", with: "c()"), "has no member 'a'"), ("import C", "no such module 'C'"),
      ] {
        let failure = #expect(throws: BuildFailure.self) {
          try compiler.build(build.module("print-b"), with: [Self.editedPath: text], to: package.url("program"))
        }
        if case .errors(let errors) = failure { #expect(errors.contains(expected)) }
      }
      #expect(throws: CommandError.self) { try compiler.check(["Sources/C/C.swift": ""]) }
    }
  }

  @Test("only a module whose text has changed is rebuilt, with its dependents, whatever the modification times")
  func staleness() throws {
    try withPackage { package in
      let fileManager = FileManager.default
      _ = try build(package)
      // A rebuild empties the module's folder, which removes the marker.
      for name in ["A", "B"] { try package.write("", to: "built/\(name)/marker") }
      let edited = "import A\npublic func b() -> Int { 7 }"
      try package.write(edited, to: "Sources/B/B.swift")
      try fileManager.setAttributes(
        [.modificationDate: Date(timeIntervalSince1970: 1)], ofItemAtPath: package.url("Sources/B/B.swift").path)
      try package.write(Self.original, to: Self.editedPath)
      #expect(try output(of: build(package).program("print-b")) == "7")
      #expect(package.exists("built/A/marker") && !package.exists("built/B/marker"))

      try package.write("struct {", to: Self.editedPath)
      let error = #expect(throws: CommandError.self) { try build(package) }
      #expect(error?.message.hasPrefix("\(Self.editedPath):1:") == true)
    }
  }

  @Test("a build that was moved with its package is repeated")
  func moved() throws {
    try withCheckout(of: []) { scratch in
      let destination = Checkout(root: scratch.url("a moved package"))
      try withPackage { package in
        _ = try build(package)
        try FileManager.default.moveItem(at: package.root, to: destination.root)
      }
      #expect(try output(of: build(destination).program("print-b")) == "11")
    }
  }

  @Test("a setting that `ModuleBuild` does not know is refused, not ignored")
  func unknownSetting() throws {
    try withPackage { package in
      let manifest = try package.text(of: "Package.swift")
      try package.write(manifest.replacing(#".define("WANTED")"#, with: ".strictMemorySafety()"), to: "Package.swift")
      let error = #expect(throws: CommandError.self) { try build(package) }
      #expect(error?.message.contains("cannot be compiled directly") == true)
    }
  }

  @Test("Package.swift gives a student's code no settings but the modules that the grader hides too")
  func studentSettings() throws {
    try withCheckout(of: []) { scratch in
      // `RAFTLABS_MINE` lists the lessons to build from the student's files.
      let environment = PackageBuild.inheritedEnvironment.merging(["RAFTLABS_MINE": "1"]) { $1 }
      let build = try ModuleBuild(["submission-1"], of: .repository, environment: environment, in: Folder(scratch.root))
      let lab = try build.module("LeaderElection")
      let hidden = Set(lab.settings.filter { $0 != "-module-alias" }.map { String($0.prefix { $0 != "=" }) })
      #expect(
        hidden.isSuperset(of: ["Simulator", "LabSuite", "Bytes", "LogReplication"])
          && hidden.isDisjoint(with: lab.imports))
      #expect(!hidden.contains { $0.hasPrefix("-") })
      #expect(lab.sources.allSatisfy { $0.contains("/Labs/") } && !lab.sources.isEmpty)
    }
  }
}
