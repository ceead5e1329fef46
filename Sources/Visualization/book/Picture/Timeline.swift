import Console
import Course
import Foundation

/// A scenario's recording, rescheduled for an animation. Times are in milliseconds from the start of the animation.
///
/// An event happens no earlier than the previous one, and a message arrives no earlier than `flightTime` after it was
/// sent. Messages that are sent together therefore travel together.
struct Timeline {
  struct Entry: Equatable {
    let term: Int
    let content: String
  }

  struct Server {
    var isUp = false
    var role = "follower"
    var term = 0
    var commitIndex = 0
    var log: [Entry] = []
  }

  /// What the picture shows from `time` until the next frame.
  struct Frame {
    var time = 0
    var caption = ""
    /// The state of S1, S2 and so on.
    var servers: [Server] = []
  }

  /// A message between two servers, which are identified by their positions in `Frame.servers`.
  struct Flight: Equatable {
    let sender: Int
    let receiver: Int
    var departure: Int
    let isAboutVotes: Bool
  }

  static let flightTime = 700
  /// The delay before an event other than a message, such as a timeout.
  private static let eventPause = 600
  /// How long the outcome of a step is shown.
  private static let stepPause = 1300

  private(set) var frames: [Frame] = []
  private(set) var flights: [Flight] = []
  private var now = Frame()
  /// The server to which the current record belongs.
  private var actor = 0
  /// The positions in `flights`, keyed by message number.
  private var sent: [Int: Int] = [:]

  var duration: Int { now.time }

  init(of scenario: ScenarioFile) throws {
    guard let recording = scenario.recording else {
      throw CommandError.failed("\(scenario.path) has no current recording; see Notes/reference/pages.md")
    }
    var captions = Self.captions(in: scenario.text)[...]
    for line in recording.lines where !line.hasPrefix("#") {
      if !line.hasPrefix(">") {
        apply(try JSONDecoder().decode(Record.self, from: Data(line.utf8)))
      } else if let caption = captions.popFirst(), caption != now.caption {
        if !now.caption.isEmpty { advance(to: now.time + Self.stepPause) }
        now.caption = caption
      }
    }
    advance(to: now.time + 2 * Self.stepPause)
  }

  /// The caption for each command of a scenario, which is the paragraph before the command's block.
  private static func captions(in text: String) -> [String] {
    let parts = text.lines.split(omittingEmptySubsequences: false) { $0.hasPrefix("```") }
    return stride(from: 1, to: parts.count, by: 2).flatMap { block in
      let paragraph = parts[block - 1].split(whereSeparator: \.isEmpty).last ?? []
      return parts[block].filter { $0.hasPrefix(">") }.map { _ in paragraph.joined(separator: " ") }
    }
  }

  private mutating func advance(to time: Int) {
    guard time > now.time else { return }
    frames.append(now)
    now.time = time
  }

  private mutating func apply(_ record: Record) {
    actor = record.by.flatMap(Self.position) ?? actor
    switch record.is {
    case "run":
      now.servers = Array(repeating: Server(), count: record.servers ?? 0)
    case "start", "crash":
      // The animation begins with the servers running.
      if now.time > 0 { advance(to: now.time + Self.eventPause) }
      now.servers[actor].isUp = record.is == "start"
    case "timeout", "event":
      advance(to: now.time + Self.eventPause)
    case "send":
      guard let number = record.n, let receiver = record.to.flatMap(Self.position) else { return }
      // A record omits the kind if it equals the previous message's.
      let isAboutVotes = record.kind?.hasPrefix("RequestVote") ?? flights.last?.isAboutVotes ?? false
      sent[number] = flights.count
      flights.append(Flight(sender: actor, receiver: receiver, departure: now.time, isAboutVotes: isAboutVotes))
    case "receive":
      guard let flight = record.n.flatMap({ sent[$0] }) else { return }
      advance(to: flights[flight].departure + Self.flightTime)
      flights[flight].departure = now.time - Self.flightTime
    case "state":
      now.servers[actor].update(with: record)
    default:
      break
    }
  }

  private static func position(of server: String) -> Int? { Int(server.trimmingPrefix("S")).map { $0 - 1 } }
}

/// The fields of a record that the picture uses. `Notes/development/recording-format.md` describes the format.
private struct Record: Decodable {
  let `is`: String
  let by: String?
  let to: String?
  let kind: String?
  let role: String?
  let servers: Int?
  /// The number of a message.
  let n: Int?
  let term: Int?
  let commit: Int?
  let kept: Int?
  let added: [Timeline.Entry]?
}

extension Timeline.Entry: Decodable {
  init(from decoder: any Decoder) throws {
    var pair = try decoder.unkeyedContainer()
    term = try pair.decode(Int.self)
    content = try pair.decode(String.self).replacing("\"", with: "")
  }
}

extension Timeline.Server {
  fileprivate mutating func update(with record: Record) {
    role = record.role ?? role
    term = record.term ?? term
    commitIndex = record.commit ?? commitIndex
    log = log.prefix(record.kept ?? log.count) + (record.added ?? [])
  }
}
