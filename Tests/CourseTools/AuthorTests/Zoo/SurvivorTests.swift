import Console
import TestTraits
import Testing

@testable import Course
@testable import author

/// A survivor is a mutation of a solution that no test catches. Each needs an explanation in `survivors.txt`.
@Suite("Explained survivors", .deadline)
struct SurvivorTests {
  private let code = "func a() {\n  b(c < d)\n}\n"

  private var mutants: [MutateCommand.Mutant] {
    Mutator(code).mutations.map { MutateCommand.Mutant(file: "A.swift", mutation: $0) }
  }

  private let text = """
    # remarks are skipped
    file: A.swift
    - b(c < d)
    + b(c <= d)
    why: they are never
      equal

    file: A.swift
    - b(c < d)
    why: nothing depends on it
    """

  @Test("an entry has a file, an edit and an explanation")
  func parsesEntries() throws {
    let survivors = try Survivors(parsing: text)
    #expect(
      survivors.entries == [
        Survivors.Entry(file: "A.swift", before: ["b(c < d)"], after: ["b(c <= d)"], why: "they are never equal"),
        Survivors.Entry(file: "A.swift", before: ["b(c < d)"], after: [], why: "nothing depends on it"),
      ])
  }

  @Test("an entry with no explanation or with an unknown line is rejected")
  func rejectsInvalidEntries() {
    #expect(throws: CommandError.self) { try Survivors(parsing: "file: A.swift\n- a\n+ b\n") }
    #expect(throws: CommandError.self) { try Survivors(parsing: "file: A.swift\n- a\n* b\nwhy: c\n") }
  }

  @Test("an entry with an asterisk explains every edit in its own file only")
  func wholeFile() throws {
    let survivors = try Survivors(parsing: "file: A.swift\n- *\nwhy: other tests cover it\n")
    let mutation = try #require(mutants.first).mutation
    #expect(survivors.reason(for: mutation, in: "A.swift") == "other tests cover it")
    #expect(survivors.reason(for: mutation, in: "B.swift") == nil)
  }

  @Test("mutation testing succeeds only if every survivor is explained, and no other mutation is")
  func reportSuccess() throws {
    let survivors = try Survivors(parsing: text)
    func report(_ outcomes: [MutantOutcome], isExhaustive: Bool = true) -> MutationReport {
      MutationReport(
        lesson: Lesson.all[0], mutants: mutants, outcomes: outcomes, survivors: survivors, isExhaustive: isExhaustive)
    }
    try #require(mutants.count == 2)

    let explained = report([.survived, .survived])
    #expect(explained.isSuccess)
    #expect(explained.text.contains("0 of 2 edits caught, 2 survivors, 2 explained"))

    let stale = report([.killed(by: "A/a"), .survived])
    #expect(!stale.isSuccess)
    #expect(stale.document.stale == ["A.swift: b(c < d)"])

    let unexplained = MutationReport(
      lesson: Lesson.all[0], mutants: mutants, outcomes: [.survived, .doesNotCompile],
      survivors: Survivors(entries: []), isExhaustive: true)
    #expect(!unexplained.isSuccess)
    #expect(unexplained.document.testedCount == 1)
  }
}
