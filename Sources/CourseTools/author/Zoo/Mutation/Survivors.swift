import Console
import Course
import KnownBugs

/// The mutations in a lesson that no test catches, each with an explanation of why that is acceptable.
///
///     file: Log.swift
///     - guard index > base.index else { return }
///     + guard index >= base.index else { return }
///     why: the only caller, `entries(after:)`, never passes the base index.
///
/// An entry whose only edit is `- *` explains all survivors in its file.
struct Survivors: Equatable {
  /// One mutation, and the reason.
  struct Entry: Equatable {
    let file: String
    let before: [String]
    let after: [String]
    let why: String

    func explains(_ mutation: Mutation, in file: String) -> Bool {
      func code(_ lines: [String]) -> String { UncommentedCode(lines.joined(separator: "\n")).text }
      guard self.file == file else { return false }
      return before == ["*"] || (code(before) == code(mutation.before) && code(after) == code(mutation.after))
    }
  }

  let entries: [Entry]

  init(entries: [Entry]) { self.entries = entries }

  /// Parses a file of entries separated by blank lines. Lines that start with `#` are comments.
  init(parsing text: String) throws {
    var entries: [Entry] = []
    var block: [(number: Int, line: Substring)] = []
    let lines = text.lines.enumerated().map { ($0 + 1, $1) }.filter { !$1.hasPrefix("#") }
    for (number, line) in lines + [(0, "")] {
      if !line.trimmed.isEmpty {
        block.append((number, line))
      } else if !block.isEmpty {
        entries.append(try Self.entry(block))
        block = []
      }
    }
    self.entries = entries
  }

  private static func entry(_ block: [(number: Int, line: Substring)]) throws -> Entry {
    var file = ""
    var why = ""
    var before: [String] = []
    var after: [String] = []
    for (number, line) in block {
      if let match = line.wholeMatch(of: /file: *(\S+)/) {
        file = String(match.1)
      } else if line.hasPrefix("- ") {
        before.append(line.dropFirst(2).trimmed)
      } else if line.hasPrefix("+ ") {
        after.append(line.dropFirst(2).trimmed)
      } else if let match = line.wholeMatch(of: /why: *(.+)/) {
        why = String(match.1)
      } else if !why.isEmpty {
        why += " " + line.trimmed
      } else {
        throw CommandError.failed("line \(number): expected file:, -, + or why:, not \"\(line)\"")
      }
    }
    guard !file.isEmpty, !before.isEmpty, !why.isEmpty else {
      throw CommandError.failed(
        "line \(block[0].number): an entry needs a file: line, at least one - line, and a why: line")
    }
    return Entry(file: file, before: before, after: after, why: why)
  }

  /// The explanation for a surviving mutation, if there is one.
  func reason(for mutation: Mutation, in file: String) -> String? {
    entries.first { $0.explains(mutation, in: file) }?.why
  }
}

extension Checkout {
  /// A lesson's explained survivors; empty if it has no `survivors.txt`.
  func survivors(of lesson: Lesson) throws -> Survivors {
    let path = lesson.survivors
    guard exists(path) else { return Survivors(entries: []) }
    do {
      return try Survivors(parsing: try text(of: path))
    } catch let error as CommandError {
      throw CommandError(kind: error.kind, message: "\(path): \(error.message)")
    }
  }
}

extension Lesson {
  /// The file that explains the lesson's surviving mutations.
  var survivors: String { "\(zooFolder)/survivors.txt" }
}
