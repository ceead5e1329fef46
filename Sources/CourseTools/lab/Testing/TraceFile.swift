import Console
import Course
import Foundation

/// Reads the trace files that a suite writes. A trace has one line per event or effect.
enum TraceFile {
  /// The condensed form of the trace. Each line in its file replaces the earlier ones from the same position on.
  static func events(during file: URL) -> [Diagnosis.Event] {
    let decoder = JSONDecoder()
    return nonEmptyLines(in: file.path + ".events").reduce(into: []) { events, line in
      guard let event = try? decoder.decode(Diagnosis.Event.self, from: Data(line.utf8)) else { return }
      events.replaceSubrange(min(event.position, events.count)..., with: [event])
    }
  }

  /// The lines that the student's code printed in that run.
  static func printed(during file: URL) -> [String] { nonEmptyLines(in: file.path + ".printed") }

  /// Whether a line of a trace contains output of the student's code.
  static func isOutput(_ line: String) -> Bool { line.containsBytes(" — print: ") }

  /// The values of the test's loop variables when the process terminated.
  static func cases(during file: URL) -> [String] { nonEmptyLines(in: file.path + ".cases") }

  /// The open holes that the run had reached when the process terminated.
  static func holes(during file: URL) -> [String] { nonEmptyLines(in: file.path + ".holes") }

  private static func nonEmptyLines(in path: String) -> [String] {
    let data = FileManager.default.contents(atPath: path) ?? Data()
    return String(decoding: data, as: UTF8.self).lines.map(String.init).filter { !$0.isEmpty }
  }

  static func lines(of file: URL) throws -> [String] {
    // The last line may be truncated anywhere, even within a UTF-8 sequence.
    guard let data = FileManager.default.contents(atPath: file.path) else {
      throw CommandError.environment("cannot read the trace of the run")
    }
    return String(decoding: data, as: UTF8.self).lines.map(String.init)
  }
}
