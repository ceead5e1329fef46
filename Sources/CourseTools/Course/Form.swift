import Console

/// The way in which a student solves a lesson.
package enum Form: String, Codable, Sendable {
  /// The student fills in the holes of a provided design.
  case guided
  /// The student designs the server, starting from an empty one.
  case open
}

extension Lesson {
  /// The folder of the student's own design. The lesson is in open form if this folder exists.
  package var openFolder: String { "\(labFolder)/Open" }

  /// The folder that stores a form's files while the other form is active.
  package func stashFolder(of form: Form) -> String { "Labs/.\(form.rawValue)/\(number)-\(name)" }

  /// The template from which the open form starts.
  package var emptyServerFolder: String { "\(Layout.folder(of: "EmptyServers"))/\(number)-\(name)" }

  /// Whether a file, given relative to the lab folder, belongs to a form. The handout, the answers and the code that
  /// connects the lesson to other lessons belong to both forms.
  package func has(_ file: String, in form: Form) -> Bool {
    file == "README.md" || file.lowercased() == Self.answersFile || sharedFiles.contains(file)
      || (form == .open) == file.hasPrefix("Open/")
  }

  /// Infers the form from a set of files, keyed by path.
  package func form(of files: [String: String]) -> Form {
    files.keys.contains { $0.hasPrefix(openFolder + "/") } ? .open : .guided
  }
}

extension Checkout {
  /// The lesson's active form in this checkout.
  package func form(of lesson: Lesson) -> Form { isFolder(lesson.openFolder) ? .open : .guided }

  /// The form of the code under test. The reference solution is always in guided form.
  package func form(of lesson: Lesson, from source: CodeSource) -> Form {
    switch source {
    case .labs, .allLabs: form(of: lesson)
    case .latest: .open
    case .reference: .guided
    }
  }

  /// The files of the open form's template, keyed by their paths in the lab folder.
  package func emptyServer(of lesson: Lesson) throws -> [String: String] {
    let texts = try sources(in: lesson.emptyServerFolder).map { path, text in
      (lesson.openFolder + path.dropFirst(lesson.emptyServerFolder.count), text)
    }
    return Dictionary(uniqueKeysWithValues: texts)
  }

  /// The lessons that are built from `Labs/` to test a lesson: the requested ones, and those whose reference solution
  /// is not in the checkout. `Package.swift` applies the same rule.
  ///
  /// A guided lesson imports the components of earlier lessons. An open-form solution does not have them, so the
  /// reference solution replaces it when a guided lesson builds on it.
  package func ownLessons(for lesson: Lesson, _ source: CodeSource) -> [Lesson] {
    ownLessons(for: lesson, requesting: source.ownLessons(for: lesson))
  }

  /// Like `ownLessons(for:_:)`, for any set of requested labs.
  package func ownLessons(for lesson: Lesson, requesting requested: [Lesson]) -> [Lesson] {
    lesson.stack.filter {
      guard exists($0.sourceFolder) else { return true }
      return requested.contains($0) && (form(of: $0) == .guided || !hasGuided(above: $0, in: lesson, requested))
    }
  }

  /// An open-form lesson whose components a later guided lesson needs, and that has no reference solution to replace
  /// it.
  package func lessonLackingComponents(for lesson: Lesson, _ source: CodeSource) -> Lesson? {
    lesson.stack.first {
      !exists($0.sourceFolder) && form(of: $0) == .open
        && hasGuided(above: $0, in: lesson, source.ownLessons(for: lesson))
    }
  }

  /// Whether any lesson that builds on `base`, up to `lesson`, uses the guided design.
  private func hasGuided(above base: Lesson, in lesson: Lesson, _ requested: [Lesson]) -> Bool {
    lesson.stack.contains {
      $0 != base && $0.stack.contains(base)
        && (form(of: $0) == .guided || (exists($0.sourceFolder) && !requested.contains($0)))
    }
  }
}
