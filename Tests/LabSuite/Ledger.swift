import Foundation
import Synchronization

/// The file of a suite's results: a line of JSON for each event, written as it happens.
///
/// What was written stays even if the process ends in the middle of a test.
struct Ledger: Sendable {
  static let current = Ledger(path: Orders.current.ledger)

  /// What is written down.
  enum Entry {
    case began(title: String, points: Int, section: String, place: String)
    case run(Run)
    case played(seeds: Int, digest: String)
    case printed(String)
    case failed(Failure)
    case stopped(Death, why: String)
    case ended(seconds: Double)
  }

  /// Why the watchdog ends the process.
  enum Death: String {
    case endless, memory, exited
  }

  private let file: FileHandle?
  /// Lines are written one at a time.
  private static let turn = Mutex(())

  private init(path: String?) {
    guard let path else {
      file = nil
      return
    }
    if !FileManager.default.fileExists(atPath: path) {
      _ = FileManager.default.createFile(atPath: path, contents: nil)
    }
    file = FileHandle(forWritingAtPath: path)
  }

  func write(_ entry: Entry, of test: String) {
    guard let file else { return }
    var line = Line(event: entry.name, test: test)
    line.fill(with: entry)
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    guard let bytes = try? encoder.encode(line) else { return }
    Self.turn.withLock { _ in
      _ = try? file.seekToEnd()
      try? file.write(contentsOf: bytes + [0x0A])
    }
  }

  private struct Line: Encodable {
    let event: String
    let test: String
    var title: String?
    var points: Int?
    var section: String?
    var place: String?
    var servers: Int?
    var seed: UInt64?
    var property: String?
    var seeds: Int?
    var failing: Int?
    var played: Int?
    var holes: [String]?
    var headline: String?
    var report: String?
    var recording: String?
    var events: Int?
    var kind: String?
    var why: String?
    var seconds: Double?
    var digest: String?

    init(event: String, test: String) {
      self.event = event
      self.test = test
    }

    mutating func fill(with entry: Entry) {
      switch entry {
      case .began(let title, let points, let section, let place):
        (self.title, self.points, self.section, self.place) = (title, points, section, place)
      case .run(let run):
        (servers, seed) = (run.servers, run.seed)
      case .played(let seeds, let digest): (self.seeds, self.digest) = (seeds, digest)
      case .printed(let text): report = text
      case .failed(let failure):
        (servers, seed) = (failure.run.servers, failure.run.seed)
        (property, section) = (failure.violation.property.name, failure.violation.property.section)
        (failing, played) = (failure.seedsFailing, failure.seedsPlayed)
        (holes, headline, report) = (failure.holes, failure.violation.explanation, failure.report)
        (recording, events) = (failure.evidence.recording, failure.evidence.events)
      case .stopped(let death, let why): (kind, self.why) = (death.rawValue, why)
      case .ended(let seconds): self.seconds = seconds
      }
    }
  }
}

extension Ledger.Entry {
  fileprivate var name: String {
    switch self {
    case .began: "began"
    case .run: "run"
    case .played: "played"
    case .printed: "printed"
    case .failed: "failed"
    case .stopped: "stopped"
    case .ended: "ended"
    }
  }
}
