import Console
import Course

/// The functions in which a mistake probably is: those of known mistakes with similar failures.
struct LikelyPlaces: Equatable {
  /// The functions, each with its file and line.
  private let places: [String]

  /// The places for the failures of a whole suite. There are none while holes are open, which explain most failures,
  /// and where the student's files have no function of that name.
  init(of grade: Grade, in checkout: Checkout) {
    guard grade.source.isOwn, grade.openHoles.isEmpty, !grade.failing.isEmpty,
      let known = try? KnownMistakes(of: grade.lesson, in: checkout)
    else {
      places = []
      return
    }
    let folders = grade.own.map(\.labFolder)
    places = known.places(of: Set(grade.failing.map(\.test))).compactMap { place in
      folders.lazy.compactMap { place.line(in: "\($0)/\(place.file)", of: checkout) }.first
    }
  }

  /// The places, a line each; nothing if there are none.
  var text: String {
    guard !places.isEmpty else { return "" }
    return (["Known mistakes that fail similar tests are in:"] + places.map { "  \($0)" }).joined(separator: "\n")
  }
}

extension KnownMistakes.Place {
  /// Where the function begins: `Labs/1-LeaderElection/Election.swift:41: receiveRequestVote`.
  fileprivate func line(in path: String, of checkout: Checkout) -> String? {
    guard checkout.exists(path), let text = try? checkout.text(of: path) else { return nil }
    // Several functions may have that name.
    let numbers = zip(1..., text.lines).filter { Self.name(declaredIn: $1) == function }.map(\.0)
    let others = numbers.count > 1 ? " (also at \(listed(Array(numbers.dropFirst()))))" : ""
    return numbers.first.map { "\(path):\($0): \(function)\(others)" }
  }
}
