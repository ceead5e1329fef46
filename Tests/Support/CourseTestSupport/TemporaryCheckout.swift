import Console
import Course
import Foundation
import Synchronization

/// Runs `body` with a temporary checkout that contains these empty files.
package func withCheckout<Result>(of files: [String], _ body: (Checkout) throws -> Result) throws -> Result {
  let root = FileManager.default.temporaryDirectory.appending(path: "checkout-\(UUID().uuidString)")
  let checkout = Checkout(root: root)
  try checkout.create()
  defer { try? FileManager.default.removeItem(at: root) }
  for file in files { try checkout.write("", to: file) }
  return try body(checkout)
}

extension Checkout {
  /// The checkout that the tests are a part of.
  package static let own = Checkout(
    root: URL(filePath: #filePath.components(separatedBy: "/Tests/").dropLast().joined(separator: "/Tests/")))

  /// Whether this is a repository that git cannot read, for example because it belongs to another user.
  package var isRejectedByGit: Bool {
    exists(".git") && (try? Git(of: self)?.output(of: ["rev-parse", "--git-dir"])) == nil
  }
}

/// Captures a command's output.
package final class CapturedOutput: Sendable {
  private let texts = Mutex<[Terminal.Stream: String]>([:])

  package init() {}

  /// A terminal that keeps what is printed.
  package var terminal: Terminal {
    Terminal { text, stream in self.texts.withLock { $0[stream, default: ""] += text } }
  }

  package var results: String { texts.withLock { $0[.standardOutput] ?? "" } }
  package var notes: String { texts.withLock { $0[.standardError] ?? "" } }
}

/// A program of the package that was built together with the running tests.
package func builtProgram(_ name: String) -> URL {
  let arguments = CommandLine.arguments
  // On macOS the running executable is the toolchain's helper, and the tests are in NAME.xctest/Contents/MacOS/NAME.
  guard let bundle = zip(arguments, arguments.dropFirst()).first(where: { $0.0 == "--test-bundle-path" })?.1 else {
    return URL(filePath: arguments[0]).deletingLastPathComponent().appending(path: name)
  }
  return URL(filePath: bundle).appending(path: "../../../../\(name)").standardized
}
