import Console
import Course

/// The functions most likely to contain the student's bug, based on known mistakes that fail similar tests.
struct LikelyPlaces: Equatable {
  /// The functions, each with its file and line.
  private let places: [String]

  /// Finds the likely functions after a run of the full suite. The list is empty while holes are open, because they
  /// explain most failures. Functions that do not exist in the student's files are omitted.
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

  /// One location per line; empty if there are none.
  var text: String {
    guard !places.isEmpty else { return "" }
    let heading = "Check these functions. Known bugs in them fail similar tests:"
    return ([heading] + places.map { "  \($0)" }).joined(separator: "\n")
  }
}

extension KnownMistakes.Place {
  /// The location of the function's declaration, such as `Labs/1-LeaderElection/Election.swift:41: receiveRequestVote`.
  fileprivate func line(in path: String, of checkout: Checkout) -> String? {
    guard checkout.exists(path), let text = try? checkout.text(of: path) else { return nil }
    // Several functions may have that name.
    let numbers = zip(1..., text.lines).filter { Self.name(declaredIn: $1) == function }.map(\.0)
    let others =
      numbers.count > 1
      ? " (also declared at line\(numbers.count > 2 ? "s" : "") \(listed(Array(numbers.dropFirst()))))" : ""
    return numbers.first.map { "\(path):\($0): \(function)\(others)" }
  }
}
