import Foundation

/// Records from what a program was built, so that it can start again without SwiftPM.
///
/// SwiftPM keeps one build plan per folder. Even with nothing to compile, it would take seconds to replace that plan,
/// and the next command would take as long to restore it. The stamp covers `Sources/`, and not a student's labs.
package struct ProgramStamp {
  private let name: String
  private let folder: BuildFolder
  private let inputs: [String]

  /// Reads the current inputs of a product. Do so before the build, so that an edit during the build is noticed.
  package init(of name: String, in build: PackageBuild) {
    self.name = name
    folder = build.folder
    let package = Folder(build.package)
    let variables = build.environment.filter { $0.key.hasPrefix("RAFTLABS_") }.map { "\($0)=\($1)" }.sorted()
    let files = (["Package.swift"] + package.files(below: "Sources")).map { Self.state(of: package.url($0)) }
    inputs = [build.toolchain.identity] + variables + files
  }

  /// Whether the program was built from these inputs, and has not been replaced or deleted since.
  package var isCurrent: Bool { FileManager.default.contents(atPath: file.path) == contents }

  /// Records that the program has been built.
  package func record() throws { try contents.write(to: file, options: .atomic) }

  private var file: URL { folder.stateFile("\(name)-built-from.txt") }

  private var contents: Data { Data((inputs + [Self.state(of: folder.program(name))]).joined(separator: "\n").utf8) }

  private static func state(of file: URL) -> String {
    let attributes = try? FileManager.default.attributesOfItem(atPath: file.path)
    let time = (attributes?[.modificationDate] as? Date)?.timeIntervalSinceReferenceDate ?? 0
    return "\(file.path) \(attributes?[.size] ?? 0) \(time)"
  }
}
