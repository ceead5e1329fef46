import Console
import Course

/// The differences that `lab cut` found, and the files that it wrote.
struct CutReport: Encodable, Equatable {
  /// A file in `Labs/` that differed from the generated version.
  struct Difference: Encodable, Equatable {
    let path: String
    let message: String
    /// Whether the file has been regenerated.
    let isWritten: Bool
  }

  /// Whether `--check` was given.
  let isCheck: Bool
  /// The invalid hole markers. Nothing is generated if there are any.
  var faults: [Cutter.MarkerDiagnostic] = []
  var differences: [Difference] = []

  /// Whether the command succeeded.
  var isSuccess: Bool { faults.isEmpty && (differences.isEmpty || !isCheck) }

  /// The text output.
  var text: String {
    guard faults.isEmpty else {
      return faults.map { "\($0.file):\($0.line): \($0.message)" }.joined(separator: "\n")
    }
    let files = differences.map { difference -> String in
      guard !isCheck else { return difference.message }
      return difference.isWritten ? "wrote \(difference.path)" : "skipped \(difference.message)"
    }
    return (files + [verdict].compactMap(\.self)).joined(separator: "\n")
  }

  private var verdict: String? {
    if differences.isEmpty { return isCheck ? "Labs/ matches Sources/." : "Labs/ already matches Sources/." }
    guard isCheck else { return nil }
    return
      "Found \(counted(differences.count, "outdated file")) in Labs/. Run `swift run lab cut` to regenerate the labs."
  }
}
