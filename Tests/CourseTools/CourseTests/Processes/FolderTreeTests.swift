import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course

@Suite("Folders written by code under test", .deadline)
struct FolderTreeTests {
  @Test("a folder is measured and removed, even if its paths exceed the system's limit")
  func deepTree() throws {
    try withCheckout(of: []) { checkout in
      let script = """
        cd "$1"; mkdir tree; cd tree; printf '%100000s' x > large
        name=$(printf '%200s' d | tr ' ' d); for i in $(seq 40); do mkdir $name; cd -P $name; done
        printf '%100000s' x > large
        """
      let shell = ChildProcess(
        program: URL(filePath: "/bin/bash"), arguments: ["-c", script, "bash", checkout.root.path],
        output: .file(checkout.url("output.txt")))
      #expect(try shell.run() == .exited(0))
      let tree = FolderTree(checkout.url("tree"))
      #expect(tree.bytes > 200_000)
      try tree.remove()
      #expect(!checkout.exists("tree"))
      #expect(tree.bytes == 0)
    }
  }
}
