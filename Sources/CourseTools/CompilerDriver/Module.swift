import Course
import Foundation

/// A target of the package, with everything that the compiler needs to know about it.
package struct Module: Sendable {
  /// The name of the target.
  package let name: String
  /// The absolute paths of the source files.
  package var sources: [String]
  /// The targets that it may import, directly or transitively.
  package let imports: Set<String>
  /// The compiler options that the manifest sets.
  package var settings: [String]
  /// Whether it is the main module of a program.
  package let isMain: Bool
  let linkerOptions: [String]
  private let isTest: Bool

  /// - Parameter generated: the folder for the files that SwiftPM would generate.
  init(
    _ target: Manifest.Target, isMain: Bool, after earlier: [Module], of package: Checkout,
    in configuration: BuildFolder.Configuration, generated: Folder
  ) throws {
    let dependencies = earlier.filter { module in target.dependencies.contains { $0.byName[0] == module.name } }
    name = target.name
    sources = target.sources(in: package)
    imports = Set(dependencies.flatMap { [$0.name] + $0.imports })
    settings = target.options(for: "swift", in: configuration)
    linkerOptions = target.options(for: "linker", in: configuration)
    self.isMain = isMain
    isTest = target.type == "test"
    guard let code = try target.generatedCode(in: package) else { return }
    try generated.writeIfChanged(code, to: "\(name)+Generated.swift")
    sources.append(generated.url("\(name)+Generated.swift").path)
  }

  /// The compiler options that SwiftPM derives from the kind of target.
  var options: [String] {
    let common = ["-module-name", identifier] + (isTest ? ["-Xfrontend", "-enable-cross-import-overlays"] : [])
    guard sources.contains(where: { $0.hasSuffix("/main.swift") }) else { return common + ["-parse-as-library"] }
    // Tests can import a module with top-level code, even a student's. Its entry point must not replace theirs.
    return common + (isMain ? [] : ["-Xfrontend", "-entry-point-function-name", "-Xfrontend", "\(identifier)_main"])
  }

  /// The name in Swift code, and of the file that other modules import.
  var identifier: String { name.replacing("-", with: "_") }
}

extension Manifest.Target {
  /// The entry point of a test target, or the embedded resources of another. Nil if there is neither.
  fileprivate func generatedCode(in package: Checkout) throws -> String? {
    guard type != "test" else {
      return """
        import Testing
        @main enum TestEntryPoint { static func main() async { await Testing.__swiftPMEntryPoint() as Never } }
        """
    }
    let constants = try resources.map {
      "static let \($0.path.replacing(".", with: "_")): [UInt8] = \(try package.bytes(of: "\(path)/\($0.path)"))"
    }
    return constants.isEmpty ? nil : "enum PackageResources {\n\(constants.joined(separator: "\n"))\n}"
  }
}
