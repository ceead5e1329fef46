import Checkers
import Console
import Foundation
import ServerTable
import TerminalPlayer

/// Plays a show as lines of text, one for each note: for files, pipes, and terminals that cannot draw.
struct PlainPlayer {
  private(set) var show: Demo
  /// The number of notes that were printed.
  private var printed = 0
  private let asDocuments: Bool
  private static let width = 80
  private static let margin = 13

  /// A player of a show, whose lines are for a person, or documents for a program.
  init(_ show: Demo, asDocuments: Bool = false) {
    self.show = show
    self.asDocuments = asDocuments
  }

  /// Plays as fast as it can, or, for a reader, at a speed.
  ///
  /// - Throws: `Violation`, if an invariant is broken; `CommandError`, if a line cannot be written.
  mutating func play(at speed: Speed? = nil, on terminal: Terminal) throws {
    var pace = speed.map { Pace(speed: $0) }
    let clock = ContinuousClock()
    let start = clock.now
    while !show.isOver {
      let present = show.place
      try printNotes(on: terminal)
      if let time = pace?.advance(to: clock.now - start) {
        try show.play(for: time)
        if show.place == present { usleep(20_000) }
      } else {
        try show.step()
      }
    }
    try printNotes(on: terminal)
  }

  /// Prints the new notes.
  private mutating func printNotes(on terminal: Terminal) throws {
    let notes = show.stage.notes
    for note in notes[printed...] {
      if asDocuments { try terminal.say(NoteDocument(note).jsonLine()) } else { try terminal.write(text(of: note)) }
    }
    printed = notes.count
  }

  private func text(of note: Note) -> String {
    let time = "\(note.time)".alignedRight(in: Self.margin - 2) + "  "
    guard note.kind == .scene else { return indented(note.text, after: time) }
    return "\n" + indented("== " + note.text, after: time)
      + indented(show.caption, after: "".padded(to: Self.margin))
  }

  private func indented(_ text: String, after beginning: String) -> String {
    text.wrapped(to: Self.width, after: beginning) + "\n"
  }
}
