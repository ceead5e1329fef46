import Console
import Course
import Foundation

extension SuiteRunner {
  /// Reruns a test with tracing enabled, and with the search limits in `options`. Nil if the test did not terminate its
  /// process.
  func postMortem(of result: TestResult, options: SuiteOptions = SuiteOptions()) throws -> PostMortem? {
    guard result.termination != nil else { return nil }
    // Outside the harness, no watchdog provides a backtrace, so a rerun would only double the wait.
    if ownTests.contains(result.test), result.termination?.kind == .timedOut, result.lastRun == nil,
      result.spinning.isEmpty
    {
      return PostMortem(
        result: result, lesson: build.lesson.number, source: build.source, rerun: .terminated(events: []))
    }
    defer { terminal.endProgress() }
    let trace = try emptyTrace()
    var runRequest = RunRequest(only: result.test, run: result.lastRun, trace: trace)
    runRequest.options.maxStates = options.maxStates
    runRequest.options.maxFaults = options.maxFaults
    runRequest.options.isPostMortem = true
    let process = try runProcess(runRequest)
    let lines = try TraceFile.lines(of: trace)
    var postMortem = PostMortem(
      result: result, lesson: build.lesson.number, source: build.source,
      rerun: process.terminatedEarly ? .terminated(events: TraceFile.events(during: trace)) : .completed)
    postMortem.holes = TraceFile.holes(during: trace)
    postMortem.stack = CallStack(in: process.output, of: build.package.root)
    if let frame = postMortem.stack.testFrame {
      postMortem.testCall = TestCall(
        at: frame.line, in: try build.package.text(of: frame.path), cases: TraceFile.cases(during: trace)
      ) { try? String(contentsOfFile: $0, encoding: .utf8) }
    }
    postMortem.printed = Array(TraceFile.printed(during: trace).dropFirst(lines.count(where: TraceFile.isOutput)))
    if !result.spinning.isEmpty, let function = try counterMap()?.loopingFunction(spinning: result.spinning) {
      postMortem.loop = CallStack.StackFrame(
        function: function.name, path: function.path(in: build.package.root), line: function.line)
    }
    return postMortem
  }

  /// Creates an empty trace file, and removes the leftovers of an earlier run.
  func emptyTrace() throws -> URL {
    let trace = build.scratch.appending(path: "trace.txt")
    for suffix in [".cases", ".events", ".holes", ".printed"] {
      try? FileManager.default.removeItem(atPath: trace.path + suffix)
    }
    guard FileManager.default.createFile(atPath: trace.path, contents: nil) else {
      throw CommandError.environment("cannot write \(trace.path)")
    }
    return trace
  }
}
