import Console
import Foundation

/// The Swift toolchain that commands build and test with: the first on the PATH.
package struct Toolchain: Sendable {
  /// The version that the course is tested and graded with. The generated workflows and the Gradescope setup install
  /// it, and `lab` tells a student who has another.
  package static let pinnedVersion = "6.3.1"
  /// The oldest supported version.
  package static let minimumVersion = "6.3"

  /// The `swift` on the PATH. With swiftly or Xcode, it is a proxy outside the toolchain.
  package let swift: URL
  /// The toolchain's `usr` folder. Every other path in the toolchain is derived from it.
  private let root: URL

  private static let current = onPath("swift").map(Toolchain.init)

  init(swift: URL) {
    self.swift = swift
    root = Self.root(of: swift)
  }

  package static func find() throws -> Toolchain {
    guard let current else {
      throw CommandError.environment(
        "cannot find `swift` on the PATH; install Swift \(minimumVersion) or later from swift.org")
    }
    return current
  }

  /// The folder with the compiler and the other programs.
  var programs: URL { root.appending(path: "bin") }

  /// The folder with the runtime, which built programs load.
  package var libraries: URL { root.appending(path: "lib") }

  /// The first program of this name on the PATH.
  package static func onPath(_ name: String) -> URL? {
    let folders = (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":")
    return folders.lazy
      .map { URL(fileURLWithPath: String($0), isDirectory: true).appending(path: name) }
      .first { FileManager.default.isExecutableFile(atPath: $0.path) }
  }

  /// A program that comes with the compiler. The PATH is the last resort, because it may have another version of LLVM.
  package func program(_ name: String) throws -> URL {
    guard let program = bundled(name) ?? Self.xcrun("--find", name) ?? Self.onPath(name) else {
      throw CommandError.environment("cannot find `\(name)` in \(programs.path); install the toolchain from swift.org")
    }
    return program
  }

  private func bundled(_ name: String) -> URL? {
    let program = programs.appending(path: name)
    return FileManager.default.isExecutableFile(atPath: program.path) ? program : nil
  }

  /// Whether the toolchain can read the coverage counters of a program.
  package var hasCoverageTools: Bool { ["llvm-profdata", "llvm-cov"].allSatisfy { (try? program($0)) != nil } }

  /// Whether a program can contain Swift's runtime, as the toolchains of swift.org allow on Linux.
  var hasStaticRuntime: Bool {
    FileManager.default.fileExists(atPath: libraries.appending(path: "swift_static/linux").path)
  }

  /// Whether the toolchain includes LLVM's linker for this platform, which is faster than the default one.
  var hasLLD: Bool {
    #if os(Linux)
      bundled("ld.lld") != nil
    #else
      false
    #endif
  }

  /// Whether SwiftPM accepts Swift Build, but not the native build system, which Swift 6.4 deprecates.
  func lacksNativeBuildSystem() throws -> Bool {
    func accepts(_ system: BuildFolder.System) throws -> Bool {
      try ChildProcess.output(of: swift, ["build", "--version", "--build-system", system.rawValue]) != nil
    }
    return try !accepts(.native) && accepts(.swiftbuild)
  }

  /// A text that changes when another toolchain is installed or selected.
  package var identity: String {
    let path = programs.appending(path: "swift").resolvingSymlinksInPath().path
    let date = try? FileManager.default.attributesOfItem(atPath: path)[.modificationDate] as? Date
    return "\(path) \(date?.timeIntervalSince1970 ?? 0)"
  }
}

// MARK: Proxies and Xcode

extension Toolchain {
  private struct TargetInfo: Decodable {
    struct Paths: Decodable {
      let runtimeResourcePath: String
    }

    let paths: Paths
  }

  /// Only the compiler knows which toolchain a proxy selects. Asking it takes time, so that is skipped without a proxy.
  private static func root(of swift: URL) -> URL {
    let folder = swift.resolvingSymlinksInPath().deletingLastPathComponent()
    let files = FileManager.default
    let isProxy = !["swift-frontend", "../lib/swift"].allSatisfy { files.fileExists(atPath: "\(folder.path)/\($0)") }
    guard isProxy, let json = try? ChildProcess.output(of: swift, ["-print-target-info"]),
      let info = try? JSONDecoder().decode(TargetInfo.self, from: Data(json.utf8))
    else { return folder.deletingLastPathComponent() }
    return URL(filePath: info.paths.runtimeResourcePath).deletingLastPathComponent().deletingLastPathComponent()
  }

  /// The program that loads a test bundle on macOS, and the search paths that `swift test` would give it. Nil if the
  /// toolchain has no such program.
  static let testingHelper = try? find().findTestingHelper()

  func findTestingHelper() -> (program: URL, environment: [String: String])? {
    let helper = root.appending(path: "libexec/swift/pm/swiftpm-testing-helper")
    guard FileManager.default.isExecutableFile(atPath: helper.path) else { return nil }
    let (frameworks, libraries) = testingFolders
    let paths = ["DYLD_FRAMEWORK_PATH": frameworks, "DYLD_LIBRARY_PATH": libraries]
    return (helper, paths.mapValues { $0.joined(separator: ":") })
  }

  /// The folders that may hold Swift Testing on macOS: it is a framework in Xcode, and a library in other toolchains.
  private var testingFolders: (frameworks: [String], libraries: [String]) {
    let developer = Self.xcrun("--sdk", "macosx", "--show-sdk-platform-path")?.appending(path: "Developer")
    let frameworks = ["Library/Frameworks", "Library/PrivateFrameworks"].compactMap { developer?.appending(path: $0) }
    let libraries = [root.appending(path: "lib/swift/macosx/testing"), developer?.appending(path: "usr/lib")]
    return (frameworks.map(\.path), libraries.compactMap { $0?.path })
  }

  /// The options that SwiftPM adds for this platform, when it compiles and when it links.
  package var platformOptions: (compiler: [String], linker: [String]) {
    #if os(macOS)
      #if arch(arm64)
        let target = ["-target", "arm64-apple-macosx15.0"]
      #else
        let target = ["-target", "x86_64-apple-macosx15.0"]
      #endif
      let (frameworks, libraries) = testingFolders
      let sdk = Self.xcrun("--sdk", "macosx", "--show-sdk-path").map { ["-sdk", $0.path] } ?? []
      let searchPaths = libraries.flatMap { ["-I", $0, "-L", $0] } + frameworks.flatMap { ["-F", $0] }
      let macros = ["-plugin-path", root.appending(path: "lib/swift/host/plugins/testing").path]
      let runPaths = (libraries + frameworks).flatMap { ["-Xlinker", "-rpath", "-Xlinker", $0] }
      return (target + sdk + searchPaths + macros, runPaths)
    #else
      return ([], hasLLD ? ["-use-ld=lld"] : [])
    #endif
  }

  /// The options with which the compiler's frontend finds the toolchain's macros. `swiftc` adds them by itself.
  package var macroOptions: [String] {
    #if os(macOS)
      let server = "swift/host/libSwiftInProcPluginServer.dylib"
    #else
      let server = "swift/host/libSwiftInProcPluginServer.so"
    #endif
    return [
      "-in-process-plugin-server-path", libraries.appending(path: server).path,
      "-plugin-path", libraries.appending(path: "swift/host/plugins").path,
    ]
  }

  /// The path that `xcrun` prints; nil if it fails or is not installed.
  private static func xcrun(_ arguments: String...) -> URL? {
    guard let xcrun = onPath("xcrun"), let path = try? ChildProcess.output(of: xcrun, arguments) else { return nil }
    return URL(filePath: path.trimmed)
  }
}
