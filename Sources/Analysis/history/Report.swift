import Console

/// Counts the histories with each verdict.
struct Tally: Equatable {
  var linearizable = 0
  var notLinearizable = 0
  var unknown = 0
  /// The number of files that could not be read, or whose web page could not be written.
  var problems = 0
  var operations = 0
  var time = Duration.zero

  mutating func add(_ result: HistoryResult) {
    switch result.verdict {
    case .linearizable: linearizable += 1
    case .notLinearizable: notLinearizable += 1
    case .unknown: unknown += 1
    }
    operations += result.operations
    time += result.time
  }

  /// 0 if all histories are linearizable, 70 if a file could not be read, 1 otherwise.
  var exitCode: ExitCode {
    problems > 0
      ? ExitCode(CommandError.Kind.environment.rawValue) : ExitCode(isSuccess: notLinearizable + unknown == 0)
  }
}

/// Formats verdicts as text.
enum Report {
  /// One history's line: its padded name, the verdict, the number of operations and the time taken.
  static func line(about file: String, _ result: HistoryResult, width: Int) -> String {
    let columns = [
      file.padded(to: width), result.verdict.rawValue.padded(to: HistoryResult.Verdict.notLinearizable.rawValue.count),
      counted(result.operations, "operation").padded(to: 17), formatted(result.time),
    ]
    return columns.joined(separator: "  ") + (result.reason.map { "  \($0)" } ?? "")
  }

  /// The summary line for all histories.
  static func summary(of tally: Tally) -> String {
    let histories = counted(tally.linearizable + tally.notLinearizable + tally.unknown, "history", "histories")
    let problems = tally.problems > 0 ? "; \(counted(tally.problems, "error")) (see above)" : ""
    return """
      \(histories): \(tally.linearizable) linearizable, \(tally.notLinearizable) not linearizable, \
      \(tally.unknown) unknown; \(counted(tally.operations, "operation")) in \(formatted(tally.time))\(problems)
      """
  }

  /// Names each file's web page after the file, adding a number if the name is already in use.
  static func pageNames(for files: [String]) -> [String] {
    var taken: Set<String> = []
    return files.map { file in
      let name = file.split(separator: "/").last ?? "history"
      let stem = name.lastIndex(of: ".").map { name[..<$0] } ?? name
      var number = 1
      var candidate: String { number == 1 ? "\(stem).html" : "\(stem)-\(number).html" }
      while !taken.insert(candidate).inserted { number += 1 }
      return candidate
    }
  }

  private static func formatted(_ time: Duration) -> String {
    let milliseconds = Double(time / .milliseconds(1))
    let (value, unit) = milliseconds < 1000 ? (milliseconds, "ms") : (milliseconds / 1000, "s")
    let tenths = Int((value * 10).rounded())
    return "\(tenths / 10).\(tenths % 10) \(unit)"
  }
}
