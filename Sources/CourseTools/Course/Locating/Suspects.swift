/// The functions that may have caused one failure.
package struct Suspects: Sendable {
  /// The functions, the most likely first. There are none if the evidence is weak.
  package var functions: [SourceFunction] = []
  /// The first of them, between which the evidence does not decide.
  package var prime: [SourceFunction] = []

  package init() {}

  /// Returns the hole to suggest hints for, if the prime suspects have exactly one. A student's helper has none.
  package func hole(_ hole: (SourceFunction) -> String?) -> String? {
    let holes = Set(prime.compactMap(hole))
    return holes.count == 1 ? holes.first : nil
  }
}
