import Console
import Course

/// The instructions for starting a lab, which depend on what the checkout assigns.
struct LabSetup {
  let lesson: Lesson
  /// All lessons of the site.
  let lessons: [Lesson]
  let checkout: Checkout
  /// The repository to clone, if its address is known.
  var repository: Repository?

  /// The setup for the first lab that a reader of the checkout's site works on.
  static func first(of lessons: [Lesson], in checkout: Checkout, from repository: Repository? = nil) -> LabSetup {
    let lesson = lessons.first(where: checkout.assigns) ?? Lesson.all[0]
    return LabSetup(lesson: lesson, lessons: lessons, checkout: checkout, repository: repository)
  }

  var markup: Markup {
    let first = Self.first(of: lessons, in: checkout).lesson
    guard checkout.assigns(lesson) || !checkout.assigns(first) else {
      return """
        <p>This lab is not assigned, and its solution is in <code>\(lesson.sourceFolder)</code>. Your work begins with
        <a href="\(first.page)#lab">lab \(first.number)</a>.</p>
        """
    }
    return """
      \(prerequisites)
      <p>You need <a href="https://www.swift.org/install">Swift</a> \(Toolchain.minimumVersion) or later, and a copy of
      the course’s repository. \(repositoryAdvice)</p>
      <pre>\(repository?.commands ?? "")\
      swift run lab start \(lesson.number)  <i># set up \(lesson.labFolder)</i>
      swift run lab test \(lesson.number)   <i># test your code, and see what to fix next</i></pre>
      <p>Then follow <a href="\(lesson.handoutPage)">the handout</a>, and fill in the <em>holes</em>, the missing
      function bodies, until the tests pass. To design the server yourself instead, add <code>--open</code> to
      <code>lab start</code>. <a href="note-students.html">Working on the labs</a> covers hints, editors and
      debugging.</p>
      """
  }

  /// A student may have a private repository, so an instructor's takes precedence over the one that hosts the site.
  private var repositoryAdvice: String {
    if repository != nil { return "If your instructor gave you one, clone that instead of the one below." }
    let own = checkout.assigns(lesson) ? "" : ", or the one from which you generated this site"
    return "Use the one that your instructor gave you\(own), and run these commands in its root folder:"
  }

  private var prerequisites: Markup {
    guard !lesson.prerequisites.isEmpty else { return "" }
    let assigned = lesson.prerequisites.filter(checkout.assigns)
    let advice =
      assigned.isEmpty
      ? "The tests use the reference solutions for earlier lessons, so you can start here."
      : "The tests use your own code for \(assigned.phrase), so get that to pass first."
    let optional = lesson.isOptional(among: lessons) ? "is optional, and " : ""
    return "<p>This lab \(optional)builds on \(lesson.prerequisites.phrase). \(advice)</p>"
  }
}
