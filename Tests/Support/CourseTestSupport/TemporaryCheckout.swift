import Console
import Course
import Foundation

/// Runs `body` with a temporary checkout (a root folder of the course) that contains these empty files.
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
  package static let repository = Checkout(
    root: URL(filePath: #filePath.components(separatedBy: "/Tests/").dropLast().joined(separator: "/Tests/")))

  /// Whether this is a repository that git cannot read, for example because it belongs to another user.
  package var isRejectedByGit: Bool {
    exists(".git") && (try? Git(of: self)?.output(of: ["rev-parse", "--git-dir"])) == nil
  }
}
