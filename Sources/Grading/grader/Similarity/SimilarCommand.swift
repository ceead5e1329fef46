import Console
import Course
import Foundation

/// `lab grade similar`: lists pairs of similar submissions. A match is a reason to review them, not proof of copying,
/// because there are few ways to write a short function.
struct SimilarCommand {
  static let name = "similar"

  private let submissions: [String]
  private let labs: [Lesson]
  private let format: OutputFormat

  init(parsing words: some Sequence<String>) throws {
    let arguments = try Arguments(
      words, of: "grade similar", values: ["--labs", "--format"], help: "swift run lab help grade")
    guard !arguments.operands.isEmpty else {
      throw CommandError.usage("grade similar needs submissions, as in `lab grade similar submissions`")
    }
    submissions = arguments.operands
    labs = try arguments.text("--labs").map(Lesson.list) ?? Lesson.all
    format = try arguments.format()
  }

  func run(in context: Context) throws {
    let scratch = FileManager.default.temporaryDirectory.appending(path: "downloads-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(at: scratch) }
    let places = try SubmissionList(submissions, output: "", scratch: scratch).places
    let all = try places.map { place in
      let submission = try Submission(at: place.url, and: place.others, of: context.checkout)
      return (place.name, Fingerprint(of: labs.flatMap { submission.files(of: $0).values }))
    }
    let pairs = SimilarPair.pairs(among: all, besides: try expected(in: context.checkout))
    let shown = pairs.prefix(20).map(\.description)
    let text =
      shown.isEmpty
      ? "Found no unusually similar pairs among \(counted(places.count, "submission"))."
      : (["Similar submissions to review (similarity alone does not prove copying):"] + shown).joined(separator: "\n")
    try context.show(format, text: text, document: pairs)
  }

  /// The fingerprints of code that any submission may contain: the starter files and the reference solution.
  private func expected(in checkout: Checkout) throws -> Set<UInt64> {
    let folders = labs.flatMap { [$0.labFolder, $0.sourceFolder] }
    return Fingerprint(of: try folders.flatMap { try checkout.sources(in: $0).map(\.text) }).marks
  }
}

/// Two similar submissions.
struct SimilarPair: Equatable, Encodable {
  let one: String
  let other: String
  /// The number of fingerprints that they share.
  let shared: Int
  /// The number of distinctive fingerprints in the submission that has fewer of them.
  let of: Int

  private var share: Double { Double(shared) / Double(of) }

  var description: String {
    "  \(one.inOneLine) and \(other.inOneLine): \(Int((share * 100).rounded())) % (\(shared) of \(of) fingerprints)"
  }

  /// The minimum number of distinctive fingerprints for a meaningful comparison.
  private static let fewest = 12

  /// The pairs that share at least half of their distinctive fingerprints, most similar first.
  static func pairs(
    among submissions: [(name: String, fingerprint: Fingerprint)], besides expected: Set<UInt64>
  ) -> [SimilarPair] {
    var holders: [UInt64: Int] = [:]
    for submission in submissions { for mark in submission.fingerprint.marks { holders[mark, default: 0] += 1 } }
    // Code that many students wrote the same way is not distinctive.
    let usual = max(3, submissions.count / 10)
    let own = submissions.map { submission in
      submission.fingerprint.marks.filter { !expected.contains($0) && holders[$0, default: 0] <= usual }
    }
    var pairs: [SimilarPair] = []
    for (first, marks) in own.enumerated() where marks.count >= fewest {
      for second in own.indices.dropFirst(first + 1) where own[second].count >= fewest {
        let pair = SimilarPair(
          one: submissions[first].name, other: submissions[second].name,
          shared: marks.count { own[second].contains($0) }, of: min(marks.count, own[second].count))
        if pair.share >= 0.5 { pairs.append(pair) }
      }
    }
    return pairs.sorted { ($1.share, $0.one) < ($0.share, $1.one) }
  }
}
