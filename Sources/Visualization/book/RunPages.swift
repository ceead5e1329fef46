import Console
import Course

/// The viewer pages in the book: the tour, the playground, each scenario in `Notes/stories`, and the recorded runs in
/// which a known bug violates a rule.
struct RunPages {
  struct ScenarioPage {
    /// The lesson on whose page the scenario appears.
    let lesson: Int
    let path: String
    let text: String
    let page: SitePage

    /// A fold with the page in a frame, and the scenario's text.
    func markup(isOpen: Bool, markdown: Markdown) -> Markup {
      let title = text.lines.first?.title ?? ""
      // A scenario's headings are not sections of the page around it.
      let transcript = text.lines.dropFirst().map { $0.hasPrefix("## ") ? "**\($0.title)**" : String($0) }
      let content: Markup = """
        <iframe src="\(page.name)" title="\(title)" loading="lazy"></iframe>
        <p><a href="\(page.name)">Open this scenario in its own page</a></p>
        <details><summary>Annotated transcript</summary>
        <p>Lines that begin with &gt; are commands. The prefix t2 marks a message from term 2, and 2.5 is the entry with
        term 2 at index 5. In a log, a vertical bar follows the last committed entry.</p>
        \(markdown.at(path).markup(of: transcript[...]))</details>
        """
      return Fold.section(
        "<h3 id=\"scenario-\(title.anchor)\">\(markdown.inlineMarkup(title))</h3>", content, isOpen: isOpen)
    }
  }

  /// The scenarios that make up the tour.
  let tour: [ScenarioFile]
  /// The scenarios that run on the classroom server.
  let classroom: [ScenarioPage]
  private let scenarios: [ScenarioPage]
  private let others: [SitePage]

  init(
    in checkout: Checkout, lessons: [Lesson], bugIndexes: [KnownBugIndex], code: ScenarioCode = ScenarioCode(),
    notes: [Note] = [], servers: LiveServers?, challenges: [Playgrounds.Challenge] = []
  ) throws {
    func page(_ name: String, _ title: String, _ content: ViewerPage.Content) throws -> SitePage {
      let banner: Markup = "\(ReaderMode.script)\(SiteBar(lessons: lessons, in: checkout, current: name).markup)"
      let page = ViewerPage(title: title, content: content, banner: banner)
      return SitePage(name: name, html: try page.html(in: checkout, viewer: .external))
    }
    let files = try Self.readScenarios(in: checkout)
    func story(_ file: ScenarioFile) throws -> Playgrounds {
      var file = file
      if let listing = code.listings[file.path] { file.recording = try listing.annotatedRecording() }
      return Playgrounds(.story, stories: [file])
    }
    classroom = try Self.readScenarios(in: checkout, below: ScenarioFile.classroomFolder).map { note, file in
      var playgrounds = try story(file)
      playgrounds.article = Playgrounds.Link(title: "More runs, and the source", address: SiteBar.classroom.address)
      let html = try page(note.runPage, note.title, playgrounds.content)
      return ScenarioPage(lesson: file.lesson, path: note.path, text: note.text, page: html)
    }
    scenarios = try files.map { note, file in
      var playgrounds = try story(file)
      if file.recording == nil, let servers { playgrounds.add(servers.module, for: servers.lessons) }
      let lesson = lessons.first { $0.number == file.topic } ?? lessons.first { $0.number == file.lesson }
      playgrounds.article = Self.article(about: note, among: notes, in: lesson)
      let html = try page(note.runPage, note.title, playgrounds.content)
      return ScenarioPage(lesson: lesson?.number ?? file.lesson, path: note.path, text: note.text, page: html)
    }
    let bugPages = try bugIndexes.flatMap { lesson in
      try lesson.runs.compactMap { bug, recording in
        // The title does not describe the bug, because the bug hunts link here.
        try lesson.page(of: bug).map { try page($0, "Known bug \(bug.id): a failing run", .run(recording)) }
      }
    }
    let introductions = try ScenarioFile.all(in: ScenarioFile.tourFolder, of: checkout)
    let isOverview = { (file: ScenarioFile) in file.path.hasSuffix("/overview.md") }
    tour = introductions.filter { !isOverview($0) }
    var playground = Playgrounds(.playground, stories: files.map(\.file), lessons: lessons)
    // With the tour's seed, the first election has a single candidate.
    playground.seed = "10"
    playground.challenges = challenges
    if let servers { playground.add(servers.module, for: servers.lessons) }
    others =
      try [
        page("overview.html", "A Raft cluster", Playgrounds(.loop, stories: introductions.filter(isOverview)).content),
        page("tour.html", "Raft in three minutes", Playgrounds(.tour, stories: tour).content),
        page("playground.html", "Playground", playground.content),
      ] + bugPages + ViewerPage.files(in: checkout).map { SitePage(name: $0.name, html: $0.text) }
  }

  /// The link from a scenario back to the note that embeds its steps, or else to its lesson.
  private static func article(about scenario: Note, among notes: [Note], in lesson: Lesson?) -> Playgrounds.Link? {
    let note = notes.first {
      $0.text.containsBytes(ReaderMode.directive) && $0.text.containsBytes("/\(scenario.name).md#")
    }
    if let note { return Playgrounds.Link(title: "Read the walkthrough", address: note.page) }
    return lesson.map { Playgrounds.Link(title: "Lesson \($0.number)", address: "\($0.page)#watch") }
  }

  /// Reads the scenarios in a folder, in teaching order.
  static func readScenarios(in checkout: Checkout, below folder: String = ScenarioFile.folder) throws -> [(
    note: Note, file: ScenarioFile
  )] {
    try ScenarioFile.all(in: folder, of: checkout).map { (Note(path: $0.path, text: $0.readableText), $0) }
  }

  var pages: [SitePage] { (classroom + scenarios).map(\.page) + others }

  func scenarios(of lesson: Lesson) -> [ScenarioPage] { scenarios.filter { $0.lesson == lesson.number } }
}
