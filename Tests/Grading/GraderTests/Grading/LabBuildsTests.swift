import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Per-lab build folders", .deadline)
struct LabBuildsTests {
  private let first = Exam(lesson: Lesson.all[0], stack: .reference)
  private let second = Exam(lesson: Lesson.all[1], stack: .reference)

  private func date(of file: String, in checkout: Checkout) throws -> Date? {
    try FileManager.default.attributesOfItem(atPath: checkout.url(file).path)[.modificationDate] as? Date
  }

  @Test("a lab's folder starts as a copy of the previous lab's, and later changes are independent")
  func seeds() throws {
    try withCheckout(of: []) { checkout in
      let builds = LabBuilds(in: checkout.root)
      try builds.activate(first)
      try checkout.write("shared", to: "active/A.o")
      let compiled = try date(of: "active/A.o", in: checkout)
      builds.deactivate(first)

      try builds.seed(second, from: first)
      try builds.activate(second)
      #expect(try date(of: "active/A.o", in: checkout) == compiled)
      try checkout.write("second", to: "active/A.o")
      builds.deactivate(second)

      try builds.seed(second, from: first)
      for (exam, text) in [(first, "shared"), (second, "second")] {
        try builds.activate(exam)
        #expect(try checkout.text(of: "active/A.o") == text)
        builds.deactivate(exam)
      }
    }
  }

  @Test("a folder left active by an interrupted run is not reused for another lab")
  func interrupted() throws {
    try withCheckout(of: ["active/A.o"]) { checkout in
      try LabBuilds(in: checkout.root).activate(second)
      #expect(checkout.isFolder("active") && !checkout.exists("active/A.o"))
    }
  }
}
