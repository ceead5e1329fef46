import Console
import Course

/// What the suite of a lesson made of all mutations.
struct MutationReport {
  /// A mutation that no test noticed.
  struct Survivor: Equatable, Encodable {
    let file: String
    let line: Int
    let kind: String
    let before: [String]
    let after: [String]
    /// Why it cannot be told from the solution, if that is explained.
    let why: String?
  }

  /// The report for a program to read.
  struct Document: Equatable, Encodable {
    let lesson: Int
    let played: Int
    let killed: Int
    let survivors: [Survivor]
    /// Explained edits that do not survive.
    let stale: [String]
  }

  let document: Document
  private let lesson: Lesson

  /// Whether all survivors are explained, and every explanation is about a survivor.
  var isGood: Bool { document.survivors.allSatisfy { $0.why != nil } && document.stale.isEmpty }

  /// - Parameter areAll: whether these are all mutations of the lesson. Else nothing is known about an explanation
  ///   whose edit is not among them.
  init(lesson: Lesson, mutants: [MutateCommand.Mutant], fates: [MutantFate], survivors: Survivors, areAll: Bool) {
    self.lesson = lesson
    let pairs = Array(zip(mutants, fates))
    let alive = pairs.filter { $0.1 == .survived }.map(\.0)
    let stale = survivors.entries.filter { entry in
      let isPlayed = areAll || mutants.contains { entry.explains($0.mutation, in: $0.file) }
      return isPlayed && !alive.contains { entry.explains($0.mutation, in: $0.file) }
    }
    let played = pairs.count { $0.1 != .doesNotCompile }
    document = Document(
      lesson: lesson.number, played: played, killed: played - alive.count,
      survivors: alive.map { mutant in
        Survivor(
          file: mutant.file, line: mutant.mutation.line, kind: mutant.mutation.kind, before: mutant.mutation.before,
          after: mutant.mutation.after, why: survivors.reason(for: mutant.mutation, in: mutant.file))
      },
      stale: stale.map { "\($0.file): \($0.before.first ?? "")" })
  }

  /// The counts, and the explanations that are about nothing. The survivors were shown when they were played.
  var text: String {
    let explained = document.survivors.count { $0.why != nil }
    let count = counted(document.survivors.count, "survivor")
    var lines = [
      "\n\(document.killed) of \(counted(document.played, "edit")) noticed, \(count), \(explained) explained in"
        + " \(lesson.survivors)"
    ]
    lines += document.stale.map { "explained, but no survivor: \($0)" }
    return lines.joined(separator: "\n")
  }
}
