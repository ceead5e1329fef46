import Console
import Course

/// Where in the site a reader finds what a text names.
struct References {
  /// The declarations of types that are not inside of others.
  private(set) var types: [String: String] = [:]
  /// Files of Swift code, by their names. Those of which there are several are left out.
  private(set) var files: [String: String] = [:]
  /// The types that lessons teach, with those of the vocabulary: the words of the course.
  private(set) var taught: Set<String> = []
  /// The tests of each lesson, as `Suite/function`.
  private(set) var tests: [Lesson: [String: String]] = [:]
  /// Pages that are made of notes, by the notes' paths.
  private(set) var notes: [String: String] = [:]

  /// None.
  init() {}

  /// Finds what is declared on pages of annotated code.
  init(of rooms: [SourcePage], notes: [String: String]) {
    self.notes = notes
    var names: [String: [String]] = [:]
    for room in rooms {
      for file in room.files {
        names[file.name, default: []].append(room.address(of: file))
        for passage in file.passages { add(passage, of: file, in: room) }
      }
    }
    files = names.filter { $0.value.count == 1 }.compactMapValues(\.first)
  }

  private mutating func add(_ passage: AnnotatedFile.Passage, of file: AnnotatedFile, in room: SourcePage) {
    let address = room.address(of: passage, in: file)
    for declaration in passage.code.compactMap({ Declaration($0) }) {
      if room.isOfTests, let lesson = room.lesson, declaration.kind == "func" {
        tests[lesson, default: [:]]["\(file.name.prefix { $0 != "." })/\(declaration.name)"] = address
      } else if declaration.isType, declaration.isOutermost, types[declaration.name] == nil {
        types[declaration.name] = address
        if room.lesson != nil || Layout.module(containing: file.path) == "Vocabulary" {
          taught.insert(declaration.name)
        }
      }
    }
  }

  /// The address of what a text quotes: a type, a file, a note, or a test of a lesson. Nil if it is something else.
  func address(quoting code: String, in lesson: Lesson?) -> String? {
    (taught.contains(code) ? types[code] : nil) ?? files[code] ?? note(code)
      ?? lesson.flatMap { tests[$0]?[code] }
  }

  /// The address of what a note links to: a page of the site, or one elsewhere. Nil if the site does not have it.
  func address(of target: String) -> String? {
    if target.hasPrefix("http") { return target }
    return note(target)
  }

  /// The page of the note whose path ends like this one, which may be relative.
  private func note(_ path: String) -> String? {
    guard path.hasSuffix(".md") else { return nil }
    let suffix = "/" + path.replacing("../", with: "")
    return notes.first { "/\($0.key)".hasSuffix(suffix) }?.value
  }
}
