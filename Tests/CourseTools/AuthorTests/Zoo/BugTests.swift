import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import KnownBugs

@Suite("Known bugs", .deadline)
struct BugTests {
  private let text = """
    E01: Half is a majority
    property: Election Safety / Liveness
    file: Quorum.swift
    why: two halves
      can both win
    ---- find
      2 * votes > voters
    ---- replace
      2 * votes >= voters
    file: Election.swift
    ---- find
    a

    b
    ---- replace
    """

  @Test("a bug file is parsed with all its edits")
  func parsesBugFile() throws {
    let bug = try Bug(parsing: text)
    #expect(bug.id == "E01")
    #expect(bug.properties == ["Election Safety", "Liveness"])
    #expect(bug.explanation == "two halves can both win")
    #expect(bug.equivalence == nil)
    #expect(
      bug.edits == [
        Bug.Edit(file: "Quorum.swift", find: "  2 * votes > voters", replacement: "  2 * votes >= voters"),
        Bug.Edit(file: "Election.swift", find: "a\n\nb", replacement: ""),
      ])
  }

  @Test("every bug applies to the current sources", arguments: Lesson.all)
  func appliesToSources(lesson: Lesson) throws {
    let zoo = Zoo(lesson: lesson, checkout: Checkout.repository)
    #expect(try zoo.bugs().count >= 50)
  }

  @Test("every bug lists only rules that the tests can report", arguments: Lesson.all)
  func namesKnownRules(lesson: Lesson) throws {
    let checkout = Checkout.repository
    var knownRules: Set = ["Trap", "Exit", "Termination"]
    for folder in ["Sources/Simulation/Properties", "Tests/LabSuite"] {
      for file in checkout.swiftFiles(in: folder) {
        knownRules.formUnion(
          try checkout.text(of: "\(folder)/\(file)").matches(of: /Property\(\s*"([^"]+)"/).map { String($0.1) })
      }
    }
    for bug in try Zoo(lesson: lesson, checkout: checkout).bugs() where bug.equivalence == nil {
      let unknownRules = Set(bug.properties).subtracting(knownRules)
      #expect(unknownRules.isEmpty, "\(bug.id) names \(unknownRules.sorted())")
    }
  }

  @Test("a bug that does not apply, and a duplicate ID, are errors in their files")
  func invalidEntries() throws {
    let lesson = Lesson.all[0]
    try withCheckout(of: []) { checkout in
      try checkout.write("let a = 1\n", to: "\(lesson.sourceFolder)/A.swift")
      func write(_ id: String, find: String, to file: String) throws {
        let text = "\(id): A\nproperty: P\nfile: ../LeaderElection/A.swift\n---- find\n\(find)\n---- replace\nb\n"
        try checkout.write(text, to: "\(lesson.zooFolder)/\(file)")
      }
      try write("E1", find: "let", to: "E1-a.bug")
      try write("E2", find: "var", to: "E2-b.bug")
      try write("E3", find: "let", to: "E3-c.bug")
      try write("E3", find: "let", to: "E3-d.bug")
      let entries = try Zoo(lesson: lesson, checkout: checkout).entries()
      #expect(entries.map(\.id) == ["E1", "E2", "E3", "E3"])
      #expect(entries.map { (try? $0.bug.get()) != nil } == [true, false, false, false])
      let edited = try Zoo(lesson: lesson, checkout: checkout).edited(try entries[0].bug.get())
      #expect(edited == ["\(lesson.sourceFolder)/A.swift": "b a = 1\n"])
    }
  }

  @Test("a file can have several bugs, and an error in one of them names it and does not affect the others")
  func severalInOneFile() throws {
    let lesson = Lesson.all[0]
    try withCheckout(of: []) { checkout in
      let body = "property: P\nfile: A.swift\n---- find\nlet\n---- replace\nvar\n"
      let file = "\(lesson.zooFolder)/A.bugs"
      try checkout.write("let a = 1\n", to: "\(lesson.sourceFolder)/A.swift")
      try checkout.write("\n==== E4: D\n\(body)==== E2: B\ncolor: red\n\(body)==== E1: A\n\(body)", to: file)
      try checkout.write("E3: C\n\(body)", to: "\(lesson.zooFolder)/single.bug")
      let entries = try Zoo(lesson: lesson, checkout: checkout).entries()
      #expect(entries.map(\.id) == ["E1", "E2", "E3", "E4"])
      #expect(entries.map { try? $0.bug.get().edits.map(\.replacement) } == [["var"], nil, ["var"], ["var"]])
      let error = #expect(throws: CommandError.self) { try entries[1].bug.get() }
      #expect(error?.message.hasPrefix("\(file): E2: line 10: expected property:") == true)
    }
  }

  @Test("an edit can be marked as equivalent to correct code")
  func parsesEquivalence() throws {
    let text = "E02: A\nproperty: P\nfile: A.swift\nwhy: equivalent: because\n---- find\na\n---- replace\nb"
    #expect(try Bug(parsing: text).equivalence == "because")
  }

  @Test(
    "a malformed bug file is rejected",
    arguments: [
      ("", "ends before"),
      ("no title\n", "must start with an ID and a title"),
      ("E01: A\nfile: A.swift\n---- find\na\n---- replace\nb", "the property: line is missing"),
      ("E01: A\nproperty: P\n---- find\na\n---- replace\nb", "a file: line must precede"),
      ("E01: A\nproperty: P\nfile: A.swift\n---- replace\nb", "out of order"),
      ("E01: A\nproperty: P\nfile: A.swift\n---- find\na", "ends before"),
      ("E01: A\nproperty: P\nfile: A.swift\n---- find\n---- replace\nb", "a ---- find section is empty"),
      ("E01: A\nproprety: P\n", "expected property:, category:, file:"),
    ])
  func rejectsMalformedFile(text: String, message: String) throws {
    let error = try #require(throws: CommandError.self) { try Bug(parsing: text) }
    #expect(error.message.contains(message), "\(error.message)")
  }

  @Test("an edit must match exactly once", arguments: [("x", 0), ("a a", 2)])
  func rejectsAmbiguousEdit(text: String, count: Int) throws {
    let edit = Bug.Edit(file: "A.swift", find: "a", replacement: "b")
    let error = try #require(throws: CommandError.self) { try edit.applied(to: text) }
    #expect(error.message.contains("occurs \(count) times in A.swift"))
    #expect(try edit.applied(to: "c a c") == "c b c")
  }
}
