import Foundation
import Simulator
import SuiteProtocol

/// The files that describe a run: its trace, its `RunLog`, and its recording for the browser viewer.
extension Lab {
  /// Returns a trace that writes each event to the requested file as it happens, or nil if none was requested.
  package func streamedTrace(of run: Run) -> Trace? { streamedTrace(of: run, log: RunLog()) }

  func streamedTrace(of run: Run, log: @autoclosure () -> RunLog) -> Trace? {
    func emptyFile(_ path: String) -> FileHandle? {
      FileManager.default.createFile(atPath: path, contents: nil) ? FileHandle(forWritingAtPath: path) : nil
    }
    guard let path = SuiteOptions.current.trace, let file = emptyFile(path) else { return nil }
    var trace = Trace(servers: run.servers)
    trace.recording = Recording(of: run, to: path + ".jsonl")
    if SuiteOptions.current.recordsCounters == true, ExecutionCounts.areAvailable {
      trace.recording?.counters = CounterReadings { ExecutionCounts().values }
    }
    file.write(Data((trace.header + "\n").utf8))
    trace.echo = { line in file.write(Data((line + "\n").utf8)) }
    trace.redraw = { lines in
      try? file.truncate(atOffset: 0)
      file.write(Data(lines.map { $0 + "\n" }.joined().utf8))
    }
    log().follow(&trace, savingTo: emptyFile(path + ".events"))
    return trace
  }

  /// Returns the path for a run's recording, or nil if no folder (the option `pages`) is set or it cannot be created.
  func recordingFile(for test: String, _ run: Run) -> String? {
    guard let folder = SuiteOptions.current.pages, !TestedCode.isRemote,
      (try? FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)) != nil
    else { return nil }
    let name = "\(lesson)-\(test.replacing("/", with: "-"))-\(run.servers)-\(run.seed)"
    return "\(folder)/\(name)\(FailureFiles.suffix(for: test)).jsonl"
  }
}
