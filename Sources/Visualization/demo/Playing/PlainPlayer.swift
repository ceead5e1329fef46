import Checkers
import Console
import Foundation
import ServerTable
import TerminalPlayer

/// Prints a demo as lines of text, one per note. Used for files, pipes and dumb terminals.
struct PlainPlayer {
  private(set) var demo: Demo
  /// The number of notes printed so far.
  private var printed = 0
  private let asJSON: Bool
  private static let width = 80
  private static let margin = 13

  /// Creates a player that prints text, or JSON if `asJSON` is true.
  init(_ demo: Demo, asJSON: Bool = false) {
    self.demo = demo
    self.asJSON = asJSON
  }

  /// Runs the demo at the given speed, or as fast as possible if `speed` is nil.
  ///
  /// - Throws: `Violation` if a rule is violated, or `CommandError` if the output cannot be written.
  mutating func play(at speed: Speed? = nil, on terminal: Terminal) throws {
    var pace = speed.map { Pace(speed: $0) }
    let clock = ContinuousClock()
    let start = clock.now
    while !demo.isFinished {
      let sceneIndex = demo.sceneIndex
      try printNotes(on: terminal)
      if let time = pace?.advance(to: clock.now - start) {
        try demo.play(for: time)
        if demo.sceneIndex == sceneIndex { usleep(20_000) }
      } else {
        try demo.step()
      }
    }
    try printNotes(on: terminal)
  }

  /// Prints the new notes.
  private mutating func printNotes(on terminal: Terminal) throws {
    let notes = demo.demoCluster.notes
    for note in notes[printed...] {
      if asJSON { try terminal.printLine(NoteDocument(note).jsonLine()) } else { try terminal.write(text(of: note)) }
    }
    printed = notes.count
  }

  private func text(of note: Note) -> String {
    let time = "\(note.time)".alignedRight(in: Self.margin - 2) + "  "
    guard note.kind == .scene else { return indented(note.text, after: time) }
    return "\n" + indented("== " + note.text, after: time)
      + indented(demo.caption, after: "".padded(to: Self.margin))
  }

  private func indented(_ text: String, after prefix: String) -> String {
    text.wrapped(to: Self.width, after: prefix) + "\n"
  }
}
