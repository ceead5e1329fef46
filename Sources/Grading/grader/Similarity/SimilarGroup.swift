import Console

/// Two similar solutions of a lab.
struct SimilarPair: Equatable, Encodable {
  let one: String
  let other: String
  /// The number of fingerprints that they share.
  let shared: Int
  /// The number of compared fingerprints in the solution that has fewer of them.
  let of: Int
  let lab: Int
  /// Whether `other` is the reference solution.
  var isReference = false

  var percent: Int { Int((Double(shared) / Double(of) * 100).rounded()) }
}

/// Solutions of one lab that are connected by similar pairs.
struct SimilarGroup {
  private let pairs: [SimilarPair]

  /// The copies of the reference solution, followed by the other groups, largest first.
  static func all(in pairs: [SimilarPair]) -> [SimilarGroup] {
    let referencePairs = pairs.filter(\.isReference)
    let copies = Set(referencePairs.map(\.one))
    let others = pairs.filter { !$0.isReference && !copies.isSuperset(of: [$0.one, $0.other]) }
    var groups: [Set<String>] = []
    for pair in others {
      let names: Set = [pair.one, pair.other]
      let joined = groups.filter { !names.isDisjoint(with: $0) }.reduce(names) { $1.union($0) }
      groups = groups.filter(names.isDisjoint) + [joined]
    }
    let members = groups.sorted { $0.count > $1.count }.map { group in others.filter { group.contains($0.one) } }
    return ([referencePairs] + members).filter { !$0.isEmpty }.map(SimilarGroup.init)
  }

  var description: String {
    let first = pairs[0]
    let percents = pairs.map(\.percent).sorted()
    let names = Set(pairs.flatMap { $0.isReference ? [$0.one] : [$0.one, $0.other] }).sorted().map(\.singleLine)
    let lowest = percents[0]
    let highest = percents[percents.count - 1]
    let range = lowest == highest ? "\(lowest)" : "\(lowest) to \(highest)"
    let size = pairs.count == 1 ? "\(first.shared) of \(first.of) fingerprints" : counted(names.count, "submission")
    return
      "  Lab \(first.lab)\(first.isReference ? ", like \(first.other)" : ""): \(listed(names)): \(range) % (\(size))"
  }
}
