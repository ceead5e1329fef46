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
  /// The compiler options that SwiftPM derives from the kind of target.
  private(set) var options: [String]
  let linkerOptions: [String]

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
    options = ["-module-name", name.replacing("-", with: "_")]
    if !sources.contains(where: { $0.hasSuffix("/main.swift") }) { options.append("-parse-as-library") }
    if target.type == "test" { options += ["-Xfrontend", "-enable-cross-import-overlays"] }
    // Tests can import an executable, whose entry point must not replace theirs.
    if target.type == "executable", !isMain {
      options += ["-Xfrontend", "-entry-point-function-name", "-Xfrontend", "\(name)_main"]
    }
    guard let code = try target.generatedCode(in: package) else { return }
    try generated.writeIfChanged(code, to: "\(name)+Generated.swift")
    sources.append(generated.url("\(name)+Generated.swift").path)
  }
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
