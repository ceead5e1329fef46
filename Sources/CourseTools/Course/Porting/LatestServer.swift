import Console
import Foundation

// Finds the student's latest open-form Raft server, and builds it as an earlier lab's for `--latest`.

extension Lesson {
  /// The lessons through which one Raft server grows.
  package static let withRaftServer = all.filter { $0.layer == .raftServer }

  /// The folder from which `Package.swift` builds the lesson for `--latest`.
  var latestFolder: String { ".build/lab/latest/\(number)-\(name)" }
}

extension Checkout {
  /// Whether a lab is in open form, and its code differs from the starter's. Comments do not count.
  package func hasOpenFormCode(in lesson: Lesson) throws -> Bool {
    func code(_ text: String) -> [Substring] { Tokenizer.tokens(of: text).map(\.text) }
    let starter = try emptyServer(of: lesson)
    return try sources(in: lesson.openFolder).contains { code(starter[$0.path] ?? "") != code($0.text) }
  }

  /// The last lab for which the student has written an open-form Raft server.
  package var latestServerLab: Lesson? {
    get throws { try Lesson.withRaftServer.last(where: hasOpenFormCode) }
  }

  /// The labs that `--latest` applies to. Throws if there are none.
  package func labsOfLatestServer() throws -> [Lesson] {
    guard let latest = try latestServerLab else {
      throw CommandError.failed(
        "--latest needs a Raft server in open form, but you have written none in \(Lesson.withRaftServer.phrase)")
    }
    return Lesson.withRaftServer.filter(latest.stack.contains)
  }

  /// The latest server, renamed for a lab that it has grown through.
  package func latestServer(for lesson: Lesson) throws -> PortedServer {
    let labs = try labsOfLatestServer()
    let latest = labs[labs.count - 1]
    guard labs.contains(lesson) else {
      throw CommandError.usage(
        "your latest Raft server is in lab \(latest.number), so --latest applies to \(labs.phrase), but not to lesson"
          + " \(lesson.number)")
    }
    return try PortedServer(from: latest, to: lesson, in: self)
  }

  /// Updates a lesson's `latestFolder`. Compile errors and backtraces point to the files that the student edits.
  func stageLatestServer(for lesson: Lesson) throws {
    let server = try latestServer(for: lesson)
    var staged = try lesson.sharedFiles.reduce(into: [:]) { $0[$1] = try text(of: "\(lesson.labFolder)/\($1)") }
    for (name, original) in server.originals {
      let location = "#sourceLocation(file: \(url(original).path.debugDescription), line: 1)\n"
      staged["Open/\(name)"] = location + server.files[name, default: ""]
    }
    for name in swiftFiles(in: lesson.latestFolder) where staged[name] == nil {
      try FileManager.default.removeItem(at: url("\(lesson.latestFolder)/\(name)"))
    }
    for (name, text) in staged { try writeIfChanged(text, to: "\(lesson.latestFolder)/\(name)") }
  }
}
