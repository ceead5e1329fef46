import Checkers
import LessonPlaygrounds
import Playground
import Simulator
import Synchronization

/// A story as the servers of its lesson play it.
struct PlayedStory {
  /// The story, with what the servers do.
  let text: String
  /// The lines of the recording: see `Notes/reference/pages.md`.
  let recording: String
}

extension Story {
  /// Plays the story.
  ///
  /// - Throws: `CommandError` if there is no such lesson.
  func played() throws -> PlayedStory {
    let lessonServers = try LessonServers(lesson: lesson)
    let recording = RecordedLines()
    var trace = Trace(servers: servers)
    trace.recording = Recording(servers: servers) { recording.add($0) }
    let playground = lessonServers.playground(servers: servers, seed: seed, trace: trace)
    let text = told(in: playground, with: lessonServers.details)
    return PlayedStory(text: text, recording: recording.text)
  }

  private func told(in playground: some AnyPlayground, with details: Trace.Details) -> String {
    var playground = playground
    return told { order in
      let before = playground.cluster.trace?.records.count ?? 0
      guard playground.execute(order) == 1 else { return ["this cannot be done now"] }
      // While time passes, heartbeats would be all there is.
      let heartbeats: Trace.Details = order.hasPrefix("run") ? [] : .heartbeats
      return (playground.cluster.trace?.transcript(after: before, with: [heartbeats, details]) ?? [])
        + (playground.violation.map { ["\($0.property.name) (\($0.property.section)) is broken: \($0.explanation)"] }
          ?? [])
    } state: {
      playground.cluster.servers.map { playground.cluster.line(of: $0) }
    }
  }
}

/// Gathers the lines of a recording.
private final class RecordedLines: Sendable {
  private let bytes = Mutex<[UInt8]>([])

  func add(_ line: [UInt8]) { bytes.withLock { $0 += line } }
  var text: String { bytes.withLock { String(decoding: $0, as: UTF8.self) } }
}
