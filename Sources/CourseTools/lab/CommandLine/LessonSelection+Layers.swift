import Console
import Course

// Reports whose code each layer of a server is, and which of the student's earlier labs may have caused a failure.

extension LessonSelection {
  /// The lessons that provide the layers, starting with the Raft server.
  private var layers: [Lesson] {
    let providers = Lesson.all.filter { $0 == lesson || lesson.runsWith.contains($0.number) || wrappers.contains($0) }
    return Lesson.Layer.allCases.compactMap { layer in providers.first { $0.layer == layer } }
  }

  /// The lessons whose code a layer consists of. A lab in open form uses no earlier components.
  private func components(of provider: Lesson, in checkout: Checkout) -> [Lesson] {
    let isOpen = own.contains(provider) && checkout.form(of: provider) == .open
    return provider.stack.filter { $0 == provider || !isOpen && provider.components.contains($0.number) }
  }

  /// The student's labs whose code runs. That excludes the earlier copies of a server in open form.
  func running(in checkout: Checkout) -> [Lesson] {
    own.filter(layers.flatMap { components(of: $0, in: checkout) }.contains)
  }

  /// The running labs for which `lab test` would use the reference solutions.
  func substitutes(in checkout: Checkout) -> [Lesson] {
    running(in: checkout).filter { $0 != lesson && checkout.exists($0.sourceFolder) }
  }

  /// Whose code each layer is, such as `Raft server: your lab 4; journal: reference lesson 3`.
  func layerSummary(in checkout: Checkout) -> String {
    layers.map { provider in
      let components = components(of: provider, in: checkout).filter { $0.layer == provider.layer }
      let groups = [
        (label: "your lab", lessons: components.filter(own.contains)),
        (label: "reference lesson", lessons: components.filter { !own.contains($0) }),
      ]
      let sources = groups.filter { !$0.lessons.isEmpty }.map { label, lessons in
        "\(label)\(lessons.count > 1 ? "s" : "") \(listed(lessons.map(\.number)))"
      }
      return "\(provider.layer.rawValue): \(sources.joined(separator: " with "))"
    }.joined(separator: "; ")
  }

  /// Names the first of the other running labs that broke more than a convention in its last test run.
  func earlierFailure(in checkout: Checkout) throws -> String? {
    for lab in running(in: checkout) where lab != lesson {
      let files = try checkout.checksum(of: lab)
      let failure = try checkout.currentResults(of: lab).first {
        $0.files == files && ($0.violation ?? .convention) != .convention
      }
      guard let failure else { continue }
      return "Lesson \(lesson.number) runs on your lab \(lab.number), which fails \(failure.test). That can cause"
        + " failures here, so fix it first: `swift run lab test \(lab.number)`."
    }
    return nil
  }

  /// The explanation for a test that fails on these labs, but passes on the reference solutions.
  func attribution(of test: String, in checkout: Checkout) -> String {
    "Lesson \(lesson.number) passes \(test) on the reference solutions, so the cause is probably in your code for"
      + " \(substitutes(in: checkout).phrase)."
  }

  /// The selection to try next if the compile errors are in an earlier lab that `source` does not require.
  func fallback(after errors: CompilerOutput, _ source: CodeSource, in context: Context) -> LessonSelection? {
    let required = LessonSelection(of: lesson, from: source, in: context.checkout)
    let broken = own.first { lab in errors.files.contains { $0.hasPrefix(lab.labFolder + "/") } }
    guard let broken, !required.own.contains(broken) else { return nil }
    context.terminal.printStatus("Your lab \(broken.number) does not compile in this build; --mine shows the errors.")
    return required
  }

  /// Prints whose code the servers run, and whether an earlier lab is known to be faulty.
  func announce(in context: Context) throws {
    let checkout = context.checkout
    let summary = layers.count > 1 && !own.isEmpty ? layerSummary(in: checkout) + "." : nil
    for case let line? in [sourceDescription, summary, try earlierFailure(in: checkout)] {
      context.terminal.printStatus(line.wrapped())
    }
  }
}
