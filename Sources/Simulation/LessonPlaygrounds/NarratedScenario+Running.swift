import Checkers
import Console
import Playground
import Simulator
import Synchronization

/// The result of running a story's commands.
package struct NarratedRun {
  /// The story, with this run's output in its code blocks.
  package fileprivate(set) var text = ""
  /// The code blocks alone: each command and its events, and the servers' states at the end of each block.
  package fileprivate(set) var blocks: [[String]] = []
  /// The run in the format of `Notes/development/recording-format.md`, with each command on a line before the lines
  /// that it caused.
  package fileprivate(set) var recording = ""
  /// Whether every command could be executed and no rule was violated.
  package fileprivate(set) var succeeded = true
}

extension NarratedScenario {
  /// Runs the commands on the servers of `lesson`.
  ///
  /// - Throws: `CommandError` if there is no such lesson.
  package func run() throws -> NarratedRun {
    let lessonServers = try LessonServers(lesson: lesson)
    return run(details: lessonServers.details) { lessonServers.playground(servers: servers, seed: seed, trace: $0) }
  }

  /// Runs the commands in the playground that `make` returns for a trace.
  package func run(details: Trace.Details = [], in make: (Trace) -> any AnyPlayground) -> NarratedRun {
    let recording = RecordedLines()
    var trace = Trace(servers: servers)
    trace.recording = Recording(servers: servers) { recording.add($0) }
    trace.recording?.counters = counters
    var result = run(in: make(trace), details, recording)
    result.recording = recording.text
    return result
  }

  private func run(in playground: some AnyPlayground, _ details: Trace.Details, _ recording: RecordedLines)
    -> NarratedRun
  {
    var playground = playground
    // The state before each block of commands, for `rewind`.
    var earlier = [playground]
    var result = NarratedRun()
    var text: [String] = []
    var block: [String]?
    for line in lines {
      if line.hasPrefix("```"), let commands = block {
        let finished = commands + playground.cluster.servers.map { playground.cluster.line(of: $0) }
        if !commands.isEmpty {
          result.blocks.append(finished)
          earlier.append(playground)
        }
        text += finished + [line]
        block = nil
      } else if block == nil {
        text.append(line)
        if line.hasPrefix("```") { block = [] }
      } else if line.hasPrefix(">"), playground.violation == nil {
        let command = line.dropFirst().trimmed
        recording.add(Array("> \(command)\n".utf8))
        if command == "rewind", block == [], earlier.count > 1 {
          earlier.removeLast()
          playground = earlier[earlier.count - 1]
          block = [line]
          continue
        }
        let events = playground.transcript(of: command, with: details)
        block? += [line] + (events ?? ["error: this command is unknown to lesson \(lesson), or cannot run now"])
        if events == nil || playground.violation != nil { result.succeeded = false }
      }
    }
    if let block, !block.isEmpty { result.blocks.append(block) }
    result.text = text.joined(separator: "\n")
    return result
  }
}

extension AnyPlayground {
  /// Executes a command and describes its events. Returns nil if the command cannot be executed.
  fileprivate mutating func transcript(of command: String, with details: Trace.Details) -> [String]? {
    let before = cluster.trace?.records.count ?? 0
    guard execute(command) == 1 else { return nil }
    // When time advances, heartbeats would drown out all other events.
    let heartbeats: Trace.Details = command.hasPrefix("run") ? [] : .heartbeats
    let failure = violation.map { ["\($0.title) is violated: \($0.explanation)"] }
    return (cluster.trace?.transcript(after: before, with: [heartbeats, details]) ?? []) + (failure ?? [])
  }
}

/// Collects the lines of a recording.
private final class RecordedLines: Sendable {
  private let bytes = Mutex<[UInt8]>([])

  func add(_ line: [UInt8]) { bytes.withLock { $0 += line } }
  var text: String { bytes.withLock { String(decoding: $0, as: UTF8.self) } }
}
