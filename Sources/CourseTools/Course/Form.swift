import Console

/// How a lesson is solved.
package enum Form: String, Codable, Sendable {
  /// By filling the holes in a server that the course has designed.
  case guided
  /// By a server of one's own design, which begins empty.
  case open
}

extension Lesson {
  /// The server that the student designs. The lesson is solved in open form if this folder is there.
  package var openFolder: String { "\(labFolder)/Open" }

  /// Where the student's files of a form are while the lesson is solved in the other one.
  package func shelf(of form: Form) -> String { "Labs/.\(form.rawValue)/\(number)-\(name)" }

  /// The empty server with which the open form begins.
  package var emptyServerFolder: String { "\(Layout.folder(of: "EmptyServers"))/\(number)-\(name)" }

  /// Whether a file, named as in the student's folder, belongs to a form. What holds no design belongs to both: the
  /// handout, and what connects the lesson with others.
  package func has(_ file: String, in form: Form) -> Bool {
    file == "README.md" || shared.contains(file) || (form == .open) == file.hasPrefix("Open/")
  }

  /// The form in which these files, given by their paths, solve the lesson.
  package func form(of files: [String: String]) -> Form {
    files.keys.contains { $0.hasPrefix(openFolder + "/") } ? .open : .guided
  }
}

extension Checkout {
  /// The form in which a lesson is solved here.
  package func form(of lesson: Lesson) -> Form { isFolder(lesson.openFolder) ? .open : .guided }

  /// The form of the code that is tested. The solution is the course's own design.
  package func form(of lesson: Lesson, from source: CodeSource) -> Form { source.isOwn ? form(of: lesson) : .guided }

  /// The empty server of a lesson: the texts by their places in the student's folder.
  package func emptyServer(of lesson: Lesson) throws -> [String: String] {
    let texts = try sources(in: lesson.emptyServerFolder).map { path, text in
      (lesson.openFolder + path.dropFirst(lesson.emptyServerFolder.count), text)
    }
    return Dictionary(uniqueKeysWithValues: texts)
  }

  /// The lessons that are built from `Labs/` to grade a lesson: those that are asked for, and those without a solution
  /// here, as the package itself decides.
  ///
  /// What the course has designed stands on the parts of the lessons before it. A server of one's own design has none
  /// of these parts, so below a guided lesson the solution takes its place.
  package func ownLessons(for lesson: Lesson, _ source: CodeSource) -> [Lesson] {
    let asked = source.ownLessons(for: lesson)
    return lesson.stack.filter {
      guard exists($0.sourceFolder) else { return true }
      return asked.contains($0) && (form(of: $0) == .guided || !hasGuided(above: $0, in: lesson, source))
    }
  }

  /// A lesson in open form on whose parts a guided one would have to stand, because its solution is not here.
  package func missingParts(for lesson: Lesson, _ source: CodeSource) -> Lesson? {
    lesson.stack.first {
      !exists($0.sourceFolder) && form(of: $0) == .open && hasGuided(above: $0, in: lesson, source)
    }
  }

  /// Whether a lesson that stands on `base` has the course's design, up to a lesson.
  private func hasGuided(above base: Lesson, in lesson: Lesson, _ source: CodeSource) -> Bool {
    let asked = source.ownLessons(for: lesson)
    return lesson.stack.contains {
      $0 != base && $0.stack.contains(base)
        && (form(of: $0) == .guided || (exists($0.sourceFolder) && !asked.contains($0)))
    }
  }
}
