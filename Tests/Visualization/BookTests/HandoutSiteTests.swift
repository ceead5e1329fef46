import Console
import Course
import CourseTestSupport
import TestTraits
import Testing

@testable import author
@testable import book

/// The repository assigns lab 2, and includes the solution of lesson 1.
@Suite("The site of a student repository", .deadline)
struct HandoutSiteTests {
  @Test(
    "it shows the included solution, and no withheld solution, student's code, known bug or later lesson",
    .disabled(if: Checkout.repository.isRejectedByGit, "git cannot read this checkout"))
  func revealsNothing() throws {
    // `Handout` holds all files of a student repository, whereas a `handout-*.html` page shows a lab's README.
    let repository = try Handout(of: .repository, selection: LabSelection(assigning: [Lesson.all[1]]))
    let withheld = Lesson.all[1]
    let solution = try Checkout.repository.sources(in: withheld.sourceFolder)
    let pages = try withCheckout(of: []) { checkout in
      for file in repository.files { try checkout.write(file.text, to: file.path) }
      // The student has solved the lab, and has added code of their own.
      for (path, text) in solution {
        let labPath = path.replacing(withheld.sourceFolder, with: withheld.labFolder)
        try checkout.write(text + "struct StudentsOwn {}\n", to: labPath)
      }
      try checkout.write("struct HiddenExam {}\n", to: "\(withheld.testFolder)/Hidden/Exam.swift")
      try checkout.write("# Extra credit\n", to: "\(Lesson.challengeFolder)/extra-credit.md")
      return try Book(of: checkout).pages()
    }

    // The site is slow to generate, so all checks share it.
    expectOnlyReleasedPages(in: pages)
    expectLabStartsAtLesson2(in: pages)
    expectExecutedCodeOnlyForLesson1(in: pages, of: repository)
    expectChallengesOnlyForLesson1(in: pages, of: repository)
    for privateType in ["StudentsOwn", "HiddenExam"] { #expect(pages.names(containing: privateType).isEmpty) }
    expectNoLeaks(of: solution.map(\.text), in: pages, of: repository)
  }

  private func expectOnlyReleasedPages(in pages: [SitePage]) {
    let links = SiteLinks(of: pages)
    #expect(links.broken + links.warnings == [])
    let names = pages.map(\.name)
    let expected = ["tour.html", "playground.html", "run-2-figure-8.html", "handout-2.html", "tests-2.html"]
    let missing: [String] = expected.filter { !names.contains($0) }
    let unwanted: [String] = names.filter { $0.contains(/^(hunt|bug)-|-3\b|[Cc]lassroom|walkthrough|note-figure-2/) }
    #expect(missing == [])
    #expect(unwanted == [])

    let lessonsWithFigures: [Substring] = names.compactMap { $0.prefixMatch(of: /figure-(\d+)-/)?.1 }
    #expect(Set(lessonsWithFigures) == ["0", "1", "2"])
    #expect(pages.names(containing: "<img src=\"figure-2-").contains("handout-2.html"))
    #expect(pages.names(containing: "Solution to hole 1.1").contains("lesson-1.html"))
  }

  private func expectLabStartsAtLesson2(in pages: [SitePage]) {
    let setupPages = pages.filter { $0.html.containsBytes("<pre>swift run lab start") }
    #expect(setupPages.map(\.name) == ["index.html", "lesson-2.html"])
    #expect(setupPages.allSatisfy { $0.html.containsBytes("lab start 2") })
  }

  private func expectExecutedCodeOnlyForLesson1(in pages: [SitePage], of repository: Handout) {
    #expect(!repository.files.contains { $0.path.hasPrefix("\(ScenarioFile.recordingFolder)/3-") })
    let codeFiles = repository.files.map(\.path).filter { $0.hasPrefix(ScenarioFile.codeFolder) }
    #expect(codeFiles == ["1-even-partition", "1-split-vote"].map { "\(ScenarioFile.codeFolder)/\($0).json" })
    #expect(pages.names(containing: #"{\"is\":\"source\""#) == ["run-1-split-vote.html", "run-1-even-partition.html"])
  }

  private func expectChallengesOnlyForLesson1(in pages: [SitePage], of repository: Handout) {
    let challenges = repository.files.compactMap { $0.path.firstMatch(of: /hallenges\/((?:Lesson)?\d.*)/)?.1 }
    #expect(challenges == ["1-forgotten-vote.md", "1-old-vote.md", "Lesson1.swift"])
    #expect(pages.names(containing: "The forgotten vote").contains("challenges.html"))
    #expect(pages.map(\.name).contains("note-extra-credit.html"), "a note without a lesson's number is not a challenge")
    #expect(pages.names(containing: "The longest log wins").isEmpty)
  }

  private func expectNoLeaks(of solutions: [String], in pages: [SitePage], of repository: Handout) {
    // The modules outside the lessons are large, and `HandoutTests` checks the files that their pages show.
    let check = LeakCheck(of: solutions, given: repository.labs)
    let texts = pages.filter { $0.name.hasPrefix("lesson-") }
      .map { Handout.File(path: $0.name, text: $0.html[...].plainText) }
    let leaks: [String] = texts.flatMap(check.leaks).map(\.message)
    #expect(leaks == [])
  }
}

extension [SitePage] {
  fileprivate func names(containing text: String) -> [String] { filter { $0.html.containsBytes(text) }.map(\.name) }
}
