import Console
import Course
import Foundation

/// What a second play of a test shows that ended its process.
struct PostMortem: Equatable {
  /// What the test did the second time.
  enum Repeat: Equatable {
    /// It ended the process again, after this trace. There is no trace where the test calls the student's code itself.
    case died(trace: [String])
    /// It ended as it should.
    case ended
  }

  let result: TestResult
  let lesson: Int
  let source: CodeSource
  let again: Repeat
  /// The calls in which the process ended, if that is known.
  var stack = CallStack()
  /// How the test made the call.
  var testCall = TestCall()
  /// The end of what the student's code printed before.
  var printed: [String] = []

  /// How many lines of the trace are shown, and of what was printed.
  private static let lines = 25
  private static let printedLines = 12

  /// What to print about it.
  var text: String {
    let words = result.death?.words ?? ""
    let run = result.lastRun.map { " of \(counted($0.servers, "server")) with seed \($0.seed)" } ?? ""
    return (["The run\(run) \(words)"] + details).joined(separator: "\n\n")
  }

  private var details: [String] {
    switch again {
    case .ended:
      [
        "The same run ended normally when it was repeated: the code is not deterministic (a clock,"
          + " random numbers, or the order of a Set or Dictionary)."
      ]
    case .died(let trace):
      place + output + (result.lastRun == nil ? [] : traceText(trace)) + replay
    }
  }

  /// Where it was, and which call of the test led there. In a run it was an event.
  private var place: [String] {
    guard let call = stack.inLesson else { return [] }
    let place = "It was in \(call.function), \(call.place)"
    guard result.lastRun == nil, let test = stack.inTest else { return [place] }
    return ["\(place)\nThe test called it in \(test.place):\n\n\(testCall.text)"]
  }

  private var output: [String] {
    printed.isEmpty
      ? [] : ["Your code printed:\n" + printed.suffix(Self.printedLines).map { "  \($0)" }.joined(separator: "\n")]
  }

  /// The end of the trace, below its first line, which names the servers.
  private func traceText(_ trace: [String]) -> [String] {
    let events = trace.dropFirst()
    guard let names = trace.first, let last = events.last else {
      return ["It had not begun to handle its first event."]
    }
    let shown = events.suffix(Self.lines).map { "  \($0)" }
    let omitted = events.count > shown.count ? ["  … \(events.count - shown.count) lines before"] : []
    return [
      "Its last events:\n\n" + (["  \(names)"] + omitted + shown).joined(separator: "\n"),
      "It was handling this event:\n\n  \(last)",
    ]
  }

  private var replay: [String] {
    guard let run = result.lastRun else { return [] }
    let command = "swift run lab replay \(lesson) \(result.test) --servers \(run.servers) --seed \(run.seed)"
    return ["Play it again:\n\n  \(command)\(source.option)"]
  }
}

extension SuiteRunner {
  /// Plays the run that ended its process again, with a trace. Nil if the test did not end its process.
  func postMortem(of result: TestResult) throws -> PostMortem? {
    guard result.death != nil else { return nil }
    defer { terminal.endProgress() }
    let trace = try emptyTrace()
    let round = try play(Choice(only: result.test, run: result.lastRun, trace: trace))
    var postMortem = PostMortem(
      result: result, lesson: build.lesson.number, source: build.source,
      again: round.died ? .died(trace: try Trace.lines(of: trace)) : .ended)
    postMortem.stack = CallStack(in: round.output, of: build.package)
    if let call = postMortem.stack.inTest {
      postMortem.testCall = TestCall(
        at: call.line, in: try Checkout(root: build.package).text(of: call.path), cases: Trace.cases(during: trace)
      ) { try? String(contentsOfFile: $0, encoding: .utf8) }
    }
    postMortem.printed = Trace.printed(during: trace)
    return postMortem
  }

  /// A file for the trace, without what an earlier run left in it.
  func emptyTrace() throws -> URL {
    let trace = build.scratch.appending(path: "trace.txt")
    try? FileManager.default.removeItem(atPath: trace.path + ".cases")
    guard FileManager.default.createFile(atPath: trace.path, contents: nil) else {
      throw CommandError.environment("cannot write \(trace.path)")
    }
    return trace
  }
}

/// What happened in a run, a line an event, as the suite wrote it down.
enum Trace {
  /// The lines that the student's code printed in that run.
  static func printed(during file: URL) -> [String] { notes(in: file.path + ".printed") }

  /// The cases at which the loops of the test were when it ended.
  static func cases(during file: URL) -> [String] { notes(in: file.path + ".cases") }

  private static func notes(in path: String) -> [String] {
    let data = FileManager.default.contents(atPath: path) ?? Data()
    return String(decoding: data, as: UTF8.self).lines.map(String.init).filter { !$0.isEmpty }
  }

  static func lines(of file: URL) throws -> [String] {
    // The last line may be cut short anywhere, also inside a letter.
    guard let data = FileManager.default.contents(atPath: file.path) else {
      throw CommandError.environment("cannot read the trace of the run")
    }
    return String(decoding: data, as: UTF8.self).lines.map(String.init)
  }
}
