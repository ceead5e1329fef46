import Console
import Course

/// The results of mutation testing for one lesson.
struct MutationReport {
  /// A mutation that no test caught.
  struct Survivor: Equatable, Encodable {
    let file: String
    let line: Int
    let kind: String
    let before: [String]
    let after: [String]
    /// The explanation from `survivors.txt`, if there is one.
    let why: String?
  }

  /// The JSON output.
  struct Document: Equatable, Encodable {
    let lesson: Int
    /// The number of mutations that compiled, and were therefore tested.
    let testedCount: Int
    let killed: Int
    let survivors: [Survivor]
    /// Explained edits that do not survive.
    let stale: [String]

    private enum CodingKeys: String, CodingKey {
      case lesson
      case testedCount = "played"
      case killed, survivors, stale
    }
  }

  let document: Document
  private let lesson: Lesson

  /// Whether every survivor has an explanation, and no explanation is stale.
  var isSuccess: Bool { document.survivors.allSatisfy { $0.why != nil } && document.stale.isEmpty }

  /// - Parameter isExhaustive: whether `mutants` contains all of the lesson's mutations. If not, an explanation for an
  ///   untested edit is not considered stale.
  init(
    lesson: Lesson, mutants: [MutateCommand.Mutant], outcomes: [MutantOutcome], survivors: Survivors, isExhaustive: Bool
  ) {
    self.lesson = lesson
    let pairs = Array(zip(mutants, outcomes))
    let surviving = pairs.filter { $0.1 == .survived }.map(\.0)
    let stale = survivors.entries.filter { entry in
      let wasTested = isExhaustive || mutants.contains { entry.explains($0.mutation, in: $0.file) }
      return wasTested && !surviving.contains { entry.explains($0.mutation, in: $0.file) }
    }
    let tested = pairs.count { $0.1 != .doesNotCompile }
    document = Document(
      lesson: lesson.number, testedCount: tested, killed: tested - surviving.count,
      survivors: surviving.map { mutant in
        Survivor(
          file: mutant.file, line: mutant.mutation.line, kind: mutant.mutation.kind, before: mutant.mutation.before,
          after: mutant.mutation.after, why: survivors.reason(for: mutant.mutation, in: mutant.file))
      },
      stale: stale.map { "\($0.file): \($0.before.first ?? "")" })
  }

  /// The totals and the stale explanations. The survivors have already been printed.
  var text: String {
    let explained = document.survivors.count { $0.why != nil }
    let count = counted(document.survivors.count, "survivor")
    var lines = [
      "\n\(document.killed) of \(counted(document.testedCount, "edit")) caught, \(count), \(explained) explained in"
        + " \(lesson.survivors)"
    ]
    lines += document.stale.map { "stale explanation (the edit no longer survives): \($0)" }
    return lines.joined(separator: "\n")
  }
}
