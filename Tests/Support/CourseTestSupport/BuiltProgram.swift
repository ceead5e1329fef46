import Foundation

/// A program of the package that was built together with the running tests.
package func builtProgram(_ name: String) -> URL {
  let arguments = CommandLine.arguments
  // On macOS the running executable is the toolchain's helper, and the tests are in NAME.xctest/Contents/MacOS/NAME.
  guard let bundle = zip(arguments, arguments.dropFirst()).first(where: { $0.0 == "--test-bundle-path" })?.1 else {
    return URL(filePath: arguments[0]).deletingLastPathComponent().appending(path: name)
  }
  return URL(filePath: bundle).appending(path: "../../../../\(name)").standardized
}
