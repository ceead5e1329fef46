import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course

/// A build's fingerprint is a copy of the sources from which each module was compiled. `discardAll(but:)` removes what
/// was compiled from other sources. After a build, `confirm` records its sources, and returns whether they are still
/// current.
@Suite("Builds use the current sources", .deadline)
struct BuildFingerprintTests {
  private static let folder = "Sources/1-LeaderElection"

  /// The fingerprint of two modules, in a build folder whose products are in `build/debug`.
  private func fingerprint(of checkout: Checkout) throws -> BuildFingerprint {
    let folder = BuildFolder(checkout.url("build"))
    _ = try checkout.makeFolder("build/lab/native-debug")
    try folder.recordProducts(of: "swift") { checkout.url("build/debug") }
    let modules = ["LeaderElection", "Vocabulary"].map {
      BuildFingerprint.Module(name: $0, path: Layout.folder(of: $0))
    }
    return BuildFingerprint(package: checkout, folder: folder, modules: modules)
  }

  @Test("only modules whose sources have changed are discarded before a build")
  func discardsChangedModules() throws {
    let objects = ["build/debug/LeaderElection.build/A.o", "build/debug/Vocabulary.build/V.o"]
    try withCheckout(of: ["\(Self.folder)/A.swift", "Sources/0-Vocabulary/V.swift"] + objects) { checkout in
      let fingerprint = try fingerprint(of: checkout)
      try fingerprint.discardAll(but: try fingerprint.sources())
      #expect(objects.map(checkout.exists) == [true, true], "what `swift test` has built is reused")

      #expect(try fingerprint.confirm(try fingerprint.sources()))
      try fingerprint.discardAll(but: try fingerprint.sources())
      #expect(objects.map(checkout.exists) == [true, true])

      try checkout.write("let a = 1", to: "\(Self.folder)/A.swift")
      try fingerprint.discardAll(but: try fingerprint.sources())
      #expect(objects.map(checkout.exists) == [false, true])
    }
  }

  @Test("files that change during a build are not recorded as built")
  func editDuringBuild() throws {
    let object = "build/debug/LeaderElection.build/A.o"
    try withCheckout(of: ["\(Self.folder)/A.swift", object]) { checkout in
      let fingerprint = try fingerprint(of: checkout)
      let sourcesAtBuildStart = try fingerprint.sources()
      try checkout.write("let a = 1", to: "\(Self.folder)/A.swift")
      #expect(try !fingerprint.confirm(sourcesAtBuildStart))
      try checkout.write("", to: "\(Self.folder)/A.swift")
      try fingerprint.discardAll(but: try fingerprint.sources())
      #expect(!checkout.exists(object), "the edit may have been compiled, although it is undone now")
    }
  }

  /// The edit keeps the file's size and date, so only its content differs from the previous version.
  @Test("an edit immediately after a build is compiled, even if the file's size and date are unchanged", .fullSize)
  func compilesUndetectableEdit() throws {
    try withCheckout(of: []) { checkout in
      try checkout.write(Self.manifest, to: "Package.swift")
      try checkout.write("import LeaderElection\nimport Testing\n\(Self.test)", to: "Tests/1-LeaderElection/T.swift")
      let path = checkout.url("\(Self.folder)/A.swift").path
      try checkout.write(Self.source(4), to: "\(Self.folder)/A.swift")
      try checkout.write("public let answer = Answer.bitWidth", to: "\(Self.folder)/B.swift")
      let date = try FileManager.default.attributesOfItem(atPath: path)[.modificationDate]
      let build = try SuiteBuild(of: checkout, lesson: Lesson.all[0], source: .reference)
      let printed = CapturedOutput()

      for number in [1, 2, 1] {
        let file = try #require(FileHandle(forWritingAtPath: path))
        try file.write(contentsOf: Data(Self.source(number).utf8))
        try file.close()
        try FileManager.default.setAttributes([.modificationDate: try #require(date)], ofItemAtPath: path)

        let output = try build.build(on: printed.terminal)
        #expect(output == nil, "\(output?.summary ?? "")")

        let log = checkout.url("tests.txt")
        let exitStatus = try ChildProcess(
          program: build.toolchain.swift, arguments: ["test", "--skip-build"] + build.options,
          environment: build.environment, output: .file(log)
        ).run()
        #expect(exitStatus == .exited(0))
        #expect(try checkout.text(of: "tests.txt").contains("the answer is \(16 * number) and \(16 * number)"))
      }
      #expect(!printed.standardError.contains("Warning"), "the layout of the build folder is recognized")
    }
  }

  /// The edited file. Its type alias also changes the compiled code of another file and of another module.
  private static func source(_ number: Int) -> String { "public typealias Answer = Int\(16 * number)\n" }

  private static let test = """
    @Test func prints() { print("the answer is \\(answer) and \\(Answer.bitWidth)") }

    """

  private static let manifest = """
    // swift-tools-version: 6.2
    import PackageDescription
    let package = Package(
      name: "RaftLabs",
      targets: [
        .target(name: "LeaderElection", path: "\(folder)"),
        .testTarget(name: "LeaderElectionLab", dependencies: ["LeaderElection"], path: "Tests/1-LeaderElection"),
      ])

    """
}
