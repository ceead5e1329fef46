import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

/// By default, harm caps the mark at 60 of 100, a broken rule limits it to 85, and conventions cost at most 15. See
/// `Notes/reference/marks.md`.
@Suite("The mark and its rubric", .deadline)
struct MarkTests {
  /// A test that is worth these points. It passed unless it has a violation.
  private func result(_ points: Int, _ violation: Failure.Category? = nil, _ traits: PointsTable.Trait...) -> Mark.Test
  {
    Mark.Test("Votes/\(violation == nil ? "lost" : "late")", points: points, traits: traits, violation: violation)
  }

  /// Parses an instructor's settings file.
  private func settings(_ json: String) throws -> CourseSettings {
    try withCheckout(of: []) { folder in
      try folder.write(json, to: "settings.json")
      return try Checkout.repository.settings(
        for: Lesson.all, applying: folder.url("settings.json"), over: CourseSettings())
    }
  }

  /// The mark for these results in lab 1. `rubric` holds the JSON fields that differ from the defaults.
  private func mark(_ tests: Mark.Test..., by rubric: String = "") throws -> Mark {
    Mark(of: tests, inLab: 1, by: try settings("{ rubric: { \(rubric) } }").rubric)
  }

  @Test("conventions cost their points up to the limit, which gives nothing to code that passes no test")
  func conventions() throws {
    #expect(try mark(result(96), result(4, .convention)).value == 96)
    #expect(try mark(result(60), result(40, .convention)).value == 85)
    #expect(try mark(result(72), result(20, .convention), result(8, .progress)).value == 77)
    #expect(try mark(result(60, .progress), result(40, .convention)).value == 0)
    #expect(try mark(result(60), result(40, .convention), by: "maxConventionCost: 0").value == 100)
    #expect(try mark(result(999), result(1, .convention)).value == 99)
  }

  @Test("a crash that also ends scripted tests earns no more than failing them")
  func crashAndConventions() throws {
    let crashed = Mark.Test("Votes/late", points: 20, traits: [], violation: .progress, inconclusive: .crash)
    #expect(try mark(result(30), result(50, .convention), crashed).value == 30)
    #expect(try mark(result(30), result(50, .progress), result(20, .progress)).value == 30)
  }

  @Test("an open hole that breaks a rule in a component test limits the mark like wrong code, and does not cap it")
  func openComponent() throws {
    let open = Mark.Test("Logs/stores", points: 1, traits: [.component], violation: .progress, inconclusive: .hole)
    let limited = try mark(result(99), open)
    #expect(limited.value == 85 && limited.capNotice == nil)
  }

  @Test("harm caps the mark, but never raises it")
  func cap() throws {
    #expect(try mark(result(99), result(1, .safety, .component)).value == 60)
    #expect(try mark(result(30), result(70, .safety)).value == 30)
    #expect(try mark(result(99), result(1, .safety), by: "safetyCap: 100").value == 99)
    let markWithHiddenTest = try mark(result(99), result(1, .safety, .hidden))
    #expect(markWithHiddenTest.value == 60 && markWithHiddenTest.withoutHiddenTests.value == 100)
  }

  @Test("broken rules limit the mark once, however many tests meet them, and never cost more than harm")
  func ruleLimit() throws {
    for points in [1, 60] { #expect(try mark(result(100 - points), result(points, .rule)).value == 85) }
    #expect(try mark(result(30), result(30, .rule), result(40, .convention)).value == 85)
    #expect(try mark(result(40), result(60, .rule), by: "ruleLimit: 70, maxConventionCost: 100").value == 70)
    #expect(try mark(result(40), result(60, .rule), by: "safetyCap: 100").value == 100)
    #expect(try mark(result(98), result(1, .rule), result(1, .safety)).value == 60)
    #expect(try mark(result(100, .rule)).value == 0)
    #expect(try mark(result(99), result(1, .rule, .robustness)).value == 99)
    let notice = try mark(result(99), result(1, .rule)).capNotice
    #expect(notice == "A broken rule (Votes/late) limits the mark to 85. No harm was found.")
  }

  @Test("a test that breaks a rule and then stalls loses its points too")
  func ruleAndStall() throws {
    var failure = Failure(property: "Votes", section: "", category: .rule, headline: "", report: "")
    failure.stalled = true
    var table = PointsTable()
    try table.add("A/a 70\nA/b 30", from: "")
    let results = [("A/a", []), ("A/b", [failure])].map {
      TestResult(test: $0, title: "", points: 1, section: "", failures: $1)
    }
    #expect(Mark(of: table.markedTests(with: results), inLab: 1, by: Rubric()).value == 70)
  }

  /// An inconclusive test cannot tell whether the code is safe. The trait `.robustness` means that its input never
  /// occurs in a working cluster, and an instructor withdraws a test by giving it the weight 0.
  @Test("an inconclusive test caps the mark too, unless its input is invalid or it is withdrawn")
  func inconclusive() throws {
    func inconclusiveResult(_ reason: Failure.Inconclusive, _ traits: PointsTable.Trait...) -> Mark.Test {
      Mark.Test("Votes/late", points: 1, traits: traits, violation: .progress, inconclusive: reason, holes: ["1.9"])
    }
    for reason in [Failure.Inconclusive.hole, .crash, .notRun] {
      #expect(try mark(result(99), inconclusiveResult(reason)).value == 60)
      #expect(try mark(result(1), inconclusiveResult(reason)).capNotice == nil)
    }
    #expect(
      try mark(result(99), inconclusiveResult(.hole), inconclusiveResult(.crash)).capNotice?.contains("crash") == true)
    #expect(
      try mark(result(99), inconclusiveResult(.crash), result(1, .safety)).capNotice?.contains("Harm") == true)
    #expect(try mark(result(99), inconclusiveResult(.crash, .robustness)).value == 99)
    #expect(
      try mark(result(99), inconclusiveResult(.crash), by: #"testWeights: { "1": { "Votes/late": 0 } }"#).value == 100)
  }

  @Test("a test of the suite Safety triggers the cap, and otherwise neither earns nor costs anything")
  func safetySuite() throws {
    func safetyResult(_ violation: Failure.Category?, _ traits: PointsTable.Trait...) -> Mark.Test {
      Mark.Test("Safety/elections", points: 0, traits: traits, violation: violation)
    }
    #expect(try mark(result(100), safetyResult(.safety)).value == 60)
    #expect(try mark(result(100), safetyResult(.progress)).value == 100)
    #expect(try mark(result(100, .convention), safetyResult(nil)).value == 0)
    // A `.direct` test calls the student's code without a cluster, so that code could forge its result.
    #expect(try mark(result(100), safetyResult(.safety, .direct), by: "onlyUnforgeable: true").value == 100)
    #expect(try mark(result(100), result(0, .safety)).value == 100)
    let rubric = try settings(#"{ rubric: { testWeights: { "4": { Safety: 0 } } } }"#).rubric
    #expect(Mark(of: [result(100), safetyResult(.safety)], inLab: 4, by: rubric).value == 100)
  }

  /// Such tests have the trait `.baseline`. One group has the tests that call the student's code directly, and the
  /// other those that run whole servers.
  @Test("tests that the starter code passes earn only in proportion to the rest of their group")
  func baseline() throws {
    #expect(try mark(result(40, nil, .baseline), result(60, .progress)).value == 0)
    #expect(try mark(result(40, nil, .baseline), result(40, .progress), result(10, nil, .component)).value == 20)
    #expect(try mark(result(40, nil, .baseline), result(30), result(30, .progress)).value == 50)
    #expect(try mark(result(40, nil, .baseline), result(60)).value == 100)
  }

  @Test(
    "an instructor can change each weight",
    arguments: [
      ("", 33), ("componentWeight: 1", 50), ("onlyUnforgeable: true", 100),
      (#"testWeights: { "1": { Votes: 2, "Votes/late": 9 } }"#, 10), (#"testWeights: { "2": { Logs: 0 } }"#, 33),
    ])
  func weights(rubric: String, expected: Int) throws {
    #expect(try mark(result(1), result(1, .safety, .component), by: rubric).value == expected)
  }

  @Test(
    "a mistake in the rubric is refused by name",
    arguments: [
      ("rubrik: {}", "rubric"), ("rubric: { safetyCap: 0.6 }", "whole number"), ("rubric: { cap: 1 }", "\"cap\""),
      (#"rubric: { testWeights: { "1": { Vots: 2 } } }"#, "did you mean Votes"),
      (#"rubric: { testWeights: { "0": {} } }"#, "lab numbers"), (#"withholdHints: "yes""#, "true or false"),
      (#"rubric: "Course""#, #"must be "course""#),
    ])
  func rejectsInvalidRubric(json: String, cause: String) {
    #expect(#expect(throws: CommandError.self) { try settings("{ \(json) }") }?.message.contains(cause) == true)
  }

  @Test("settings can refer to the course's rubric")
  func inheritsRubric() throws {
    let recommended = try Checkout.repository.settings.rubric
    #expect(try settings(#"{ rubric: "course" }"#).rubric == recommended)
    #expect(try settings("{ rubric: { testWeights: {} } }").rubric.testWeights == [:])
  }

  @Test(
    "`lab test` and `lab submit` show the same mark, ignore harmless open holes, and explain the cap",
    arguments: [
      (nil, "Harm (A/b) caps the mark at 60."), (.crash, "A crash or a hang (A/b) caps the mark at 60."),
      (.hole, "Its cause may be unfilled"),
    ] as [(Failure.Inconclusive?, String)])
  func reportsAgree(reason: Failure.Inconclusive?, notice: String) throws {
    let lesson = Lesson.all[0]
    // `unjudged` is the rule of a test that reached an open hole, but broke no invariant.
    let harmlessFailure = Failure(property: Failure.unjudged, section: "", holes: ["1.1"], headline: "", report: "")
    var failure = Failure(
      property: "Votes", section: "", category: reason == nil ? .safety : .progress,
      holes: reason == .hole ? ["1.2"] : [], headline: "", report: "")
    failure.inconclusive = reason

    let results = [("A/a", 90, harmlessFailure), ("A/b", 10, failure)].map { name, points, failure in
      TestResult(test: name, title: "", points: points, section: "", failures: [failure])
    }
    try withCheckout(of: ["\(lesson.labFolder)/A.swift"]) { checkout in
      try checkout.write("A/a 90\nA/b 10\n", to: "\(lesson.testFolder)/points.txt")
      var progress = Progress()
      progress.record(results, of: lesson, isFullSuite: true)
      try checkout.save(progress)
      var grade = Grade(lesson: lesson, source: .labs, results: results)
      grade.mark = Mark(of: try checkout.pointsTable(of: lesson).markedTests(with: results), inLab: 1, by: Rubric())

      let printed = CapturedOutput()
      _ = try SubmitCommand(lessons: [lesson]).run(in: Context(checkout: checkout, terminal: printed.terminal))
      for text in [printed.standardOutput, Report(grade: grade, terminal: printed.terminal).total] {
        #expect(text.matches(of: /\d+ of 100/).map(\.0) == ["60 of 100"])
        #expect(text.contains(notice))
      }
      let archive = String(decoding: try checkout.bytes(of: "submission-1.zip"), as: UTF8.self)
      #expect(
        archive.contains(#""mark" : 60"#) && archive.contains(#""safetyCap" : 60"#) && archive.contains("platform"))
    }
  }
}
