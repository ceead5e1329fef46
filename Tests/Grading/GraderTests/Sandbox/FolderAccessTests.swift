import Console
import CourseTestSupport
import Foundation
import Testing

@testable import Course
@testable import grader

#if os(Linux)
  @Suite("Private folders", .enabled(if: geteuid() == 0, "only root loses access in the sandbox"))
  struct FolderAccessTests {
    @Test("another user's private folder is reported before any test runs in it")
    func reportsInaccessibleFolder() throws {
      try withCheckout(of: ["home/course/servers"]) { folder in
        let home = folder.url("home").path
        let course = folder.url("home/course")
        try #require(chown(home, 1000, 1000) == 0 && chmod(home, 0o750) == 0)
        let error = #expect(throws: CommandError.self) { try Sandbox(in: course, servers: nil, limits: Limits()) }
        #expect(error?.message.contains("cannot enter \(home):") == true)
        try #require(chmod(home, 0o751) == 0)
        _ = try Sandbox(in: course, servers: nil, limits: Limits())
      }
    }
  }
#endif
