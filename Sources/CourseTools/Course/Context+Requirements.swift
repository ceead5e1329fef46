import Console

// Checks, before a command builds a lesson, that the checkout has everything that the build needs.

extension Context {
  /// Throws unless the lesson, and every earlier lesson that it needs from this source, can be built.
  package func require(_ lesson: Lesson, from source: CodeSource) throws {
    let neededLessons = source.isOwn ? source.ownLessons(for: lesson) : [lesson]
    for needed in neededLessons { try requireFolder(of: needed, from: source) }
    guard source.isOwn else { return }
    if source == .latest { _ = try checkout.latestServer(for: lesson) }
    try requireComponents(for: lesson, source)
    for lab in checkout.ownLessons(for: lesson, source) where try !checkout.lockedServerFiles(of: lab).isEmpty {
      throw CommandError.usage(
        "you have not started lesson \(lab.number) yet; run `swift run lab start \(lab.number)` first")
    }
  }

  /// Throws if a guided lesson would have to build on a lesson in open form.
  package func requireComponents(for lesson: Lesson, _ source: CodeSource = .labs) throws {
    guard let open = checkout.lessonLackingComponents(for: lesson, source) else { return }
    throw CommandError.failed(
      "the guided form of lesson \(lesson.number) needs the components from lesson \(open.number), which you"
        + " solved in open form. Either continue in open form with `swift run lab start \(lesson.number) --open`, or"
        + " solve lesson \(open.number) in guided form too with `swift run lab start \(open.number) --guided`")
  }

  /// Throws unless the checkout has the lesson's lab or its reference solution, whichever the source selects.
  private func requireFolder(of lesson: Lesson, from source: CodeSource) throws {
    let folder = source.isOwn ? lesson.labFolder : lesson.sourceFolder
    if let missing = MissingFiles(of: lesson, in: checkout), missing.folder == folder {
      throw CommandError.environment(missing.text)
    }
    guard !checkout.exists(folder) else { return }
    if !source.isOwn, checkout.hasLab(lesson) {
      throw CommandError.environment(
        "the reference solution for lesson \(lesson.number) is not in this checkout (\(folder) is missing)")
    }
    let available = Lesson.all.filter { checkout.hasLab($0) }.map { "\($0.number)" }.joined(separator: ", ")
    throw CommandError.usage(
      "lesson \(lesson.number) is not in this checkout (\(folder) is missing); available lessons: \(available)")
  }
}
