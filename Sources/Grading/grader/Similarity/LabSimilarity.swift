import Course

/// Compares the solutions of one lab with each other and with the reference solution.
///
/// Independent solutions of short holes have much in common, especially with the reference. So two solutions are
/// similar only if nearly all of a long solution agrees, or if they agree in how they depart from the reference.
struct LabSimilarity {
  private struct Solution {
    let name: String
    let hashes: Set<UInt64>
    /// The hashes that the reference solution does not have.
    let original: Set<UInt64>
    /// The original hashes that few other solutions have.
    let rare: Set<UInt64>
  }

  /// How many hashes two solutions must share, as a count and as a fraction of the shorter one's.
  private struct Threshold {
    let count: Int
    let fraction: Double

    static let whole = Threshold(count: 300, fraction: 0.85)
    static let original = Threshold(count: 150, fraction: 0.8)
    static let rare = Threshold(count: 150, fraction: 0.5)

    /// Nil if the sets share too little.
    func overlap(_ one: Set<UInt64>, _ other: Set<UInt64>) -> (shared: Int, of: Int)? {
      guard one.count <= other.count else { return overlap(other, one) }
      let needed = max(count, Int((Double(one.count) * fraction).rounded(.up)))
      var shared = one.count
      for hash in one where !other.contains(hash) {
        shared -= 1
        if shared < needed { break }
      }
      return shared >= needed ? (shared, one.count) : nil
    }
  }

  private let lab: Int
  private let reference: Set<UInt64>
  private let solutions: [Solution]

  /// - Parameter submissions: the lab's files in each submission, by their paths in the course.
  init(of lesson: Lesson, in checkout: Checkout, submissions: [(name: String, files: [String: String])]) throws {
    let starter = try Starter(of: lesson, in: checkout)
    let solved = try checkout.sources(in: lesson.sourceFolder).map {
      (lesson.labFolder + $0.path.dropFirst(lesson.sourceFolder.count), $0.text)
    }
    let reference = starter.studentHashes(in: Dictionary(uniqueKeysWithValues: solved))
    let hashes = submissions.map { starter.studentHashes(in: $0.files) }
    // Identical copies count once, so that a large group does not make its code seem usual.
    let counts = Dictionary(Set(hashes).joined().map { ($0, 1) }, uniquingKeysWith: +)
    let maxRareCount = max(3, submissions.count / 10)
    lab = lesson.number
    self.reference = reference
    solutions = zip(submissions, hashes).map { submission, hashes in
      let original = hashes.subtracting(reference)
      return Solution(
        name: submission.name, hashes: hashes, original: original,
        rare: original.filter { counts[$0, default: 0] <= maxRareCount })
    }
  }

  /// The copies of the reference solution, followed by the similar pairs of submissions.
  func pairs() -> [SimilarPair] {
    var pairs = solutions.compactMap { solution in
      Threshold.whole.overlap(solution.hashes, reference).map {
        SimilarPair(
          one: solution.name, other: "the reference solution", shared: $0.shared, of: $0.of, lab: lab, isReference: true
        )
      }
    }
    for (index, one) in solutions.enumerated() {
      pairs += solutions.dropFirst(index + 1).compactMap { pair(one, $0) }
    }
    return pairs
  }

  private func pair(_ one: Solution, _ other: Solution) -> SimilarPair? {
    let overlap =
      Threshold.whole.overlap(one.hashes, other.hashes)
      ?? Threshold.original.overlap(one.original, other.original) ?? Threshold.rare.overlap(one.rare, other.rare)
    return overlap.map { SimilarPair(one: one.name, other: other.name, shared: $0.shared, of: $0.of, lab: lab) }
  }
}
