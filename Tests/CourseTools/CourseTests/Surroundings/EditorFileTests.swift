import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Editor files in Labs/", .deadline)
struct EditorFileTests {
  private let lesson = Lesson.all[0]
  private let editorFiles = [
    ".A.swift.swp", "A.swift~", "#A.swift#", "A.swift.bak", "A.swift.orig", "._A.swift", "A.swift.~1~",
    ".history/A_2026.swift", ".ipynb_checkpoints/A-checkpoint.swift",
  ]

  /// Runs the body in a checkout whose lab contains editors' swap and backup files, which are not valid UTF-8, and
  /// Emacs's lock, which is a broken link.
  private func withEditorFiles(_ body: (Checkout) throws -> Void) throws {
    try withCheckout(of: ["\(lesson.emptyServerFolder)/A.swift"] + Lesson.all.map { $0.zooFolder + "/E.bug" }) {
      checkout in
      try checkout.write("// hole 1.1\nx\n// end of hole 1.1\n", to: "\(lesson.sourceFolder)/A.swift")
      try checkout.write("solved", to: "\(lesson.labFolder)/A.swift")
      for name in editorFiles {
        let file = checkout.url("\(lesson.labFolder)/\(name)")
        try Folder(containing: file).create()
        try Data([0xFF, 0xFE] + #"hole("1.1")"#.utf8).write(to: file)
      }
      for folder in [lesson.labFolder, lesson.sourceFolder] {
        try FileManager.default.createSymbolicLink(
          atPath: checkout.url("\(folder)/.#A.swift").path, withDestinationPath: "user@host.1234:1")
      }
      try body(checkout)
    }
  }

  @Test("editor files do not break any command, and are neither submitted nor reset")
  func areIgnored() throws {
    try withEditorFiles { checkout throws in
      let context = Context(checkout: checkout, terminal: CapturedOutput().terminal)
      #expect(try MapCommand().run(in: context))
      #expect(try StartCommand(lesson: lesson).run(in: context))
      #expect(try checkout.openHoles(of: lesson) == [])
      #expect(try SubmissionArchive(of: [lesson], in: checkout).manifest.files == ["\(lesson.labFolder)/A.swift"])
      // `labState` has the files that `lab watch` monitors.
      #expect(Array(checkout.labState(of: [lesson]).files.keys) == ["\(lesson.labFolder)/A.swift"])
      #expect(try ResetCommand(lesson: lesson).run(in: context))
      #expect(editorFiles.allSatisfy { checkout.exists("\(lesson.labFolder)/\($0)") })
    }
  }

  @Test("backups survive switching forms")
  func surviveForms() throws {
    try withEditorFiles { checkout in
      try FormChange(lesson: lesson, checkout: checkout).switchTo(.open)
      try checkout.write("unsaved work", to: "\(lesson.openFolder)/#B.swift#")
      for form in [Form.guided, .open] { try FormChange(lesson: lesson, checkout: checkout).switchTo(form) }
      #expect(try checkout.text(of: "\(lesson.openFolder)/#B.swift#") == "unsaved work")
      #expect(checkout.exists("Labs/.guided/1-LeaderElection/A.swift~"))
    }
  }
}
