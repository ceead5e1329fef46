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
    let played: Int
    let killed: Int
    let survivors: [Survivor]
    /// Explained edits that do not survive.
    let stale: [String]
  }

  let document: Document
  private let lesson: Lesson

  /// Whether every survivor has an explanation, and no explanation is stale.
  var isGood: Bool { document.survivors.allSatisfy { $0.why != nil } && document.stale.isEmpty }

  /// - Parameter areAll: whether `mutants` contains all of the lesson's mutations. If not, an explanation for an
  ///   untested edit is not considered stale.
  init(lesson: Lesson, mutants: [MutateCommand.Mutant], fates: [MutantOutcome], survivors: Survivors, areAll: Bool) {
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

  /// The totals and the stale explanations. The survivors have already been printed.
  var text: String {
    let explained = document.survivors.count { $0.why != nil }
    let count = counted(document.survivors.count, "survivor")
    var lines = [
      "\n\(document.killed) of \(counted(document.played, "edit")) caught, \(count), \(explained) explained in"
        + " \(lesson.survivors)"
    ]
    lines += document.stale.map { "stale explanation (the edit no longer survives): \($0)" }
    return lines.joined(separator: "\n")
  }
}
