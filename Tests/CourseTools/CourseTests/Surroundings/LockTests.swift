import Console
import CourseTestSupport
import Foundation
import Synchronization
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Concurrent commands", .deadline)
struct LockTests {
  @Test("the second command prints one message and waits for the first")
  func waits() throws {
    try withCheckout(of: []) { checkout in
      let folder = try checkout.makeFolder(".build/lab")
      let printed = CapturedOutput()
      let firstLock = try #require(try FolderLock(folder))
      let isReleased = Mutex(false)
      // The status message is the only sign that the second command is waiting.
      let terminal = Terminal { text, _ in
        printed.terminal.printStatus(text.trimmed)
        isReleased.withLock { isReleased in
          if !isReleased { firstLock.release() }
          isReleased = true
        }
      }
      let ranAfterRelease = try FolderLock.withLock(folder, on: terminal) { isReleased.withLock { $0 } }
      #expect(ranAfterRelease)
      #expect(printed.standardError.lines == ["Waiting for another `lab` command that is using \(folder.path) …"])
      #expect(try FolderLock(folder) != nil, "the lock is released at the end")
    }
  }

  @Test("the lock does not depend on SwiftPM's lock file")
  func independentOfSwiftPM() throws {
    try withCheckout(of: [".build/lab/.lock"]) { checkout in
      let lock = try #require(try FolderLock(checkout.url(".build/lab")))
      defer { lock.release() }
      try FileManager.default.removeItem(at: checkout.url(".build/lab/.lock"))
      let secondLock = try FolderLock(checkout.url(".build/lab"))
      #expect(secondLock == nil)
    }
  }

  @Test("concurrent progress updates are all kept")
  func keepsProgress() throws {
    try withCheckout(of: []) { checkout throws in
      let context = Context(checkout: checkout, terminal: CapturedOutput().terminal)
      DispatchQueue.concurrentPerform(iterations: 20) { number in
        try? context.updateProgress { $0.recordHints(shown: 1, for: "1.\(number)") }
      }
      #expect(try checkout.progress.hintsShown(in: Lesson.all[0]).count == 20)
    }
  }
}
