import Console
import Course

/// The course as a website, generated entirely from the sources, the notes and the handouts.
///
/// The site shows only what the checkout contains, so a student repository's site has no withheld solutions or known
/// bugs. It never shows the Swift files in `Labs/`, which hold the student's answers and the hidden servers.
struct Book {
  private let checkout: Checkout
  /// The lessons that have been handed out. `solutions`, `tests`, `bugIndexes` and `handouts` have one element each.
  private let lessons: [Lesson]
  /// A withheld solution has no files.
  private let solutions: [SourcePage]
  private let tests: [SourcePage]
  private let bugIndexes: [KnownBugIndex]
  private let supportingPages: [SourcePage]
  private let notes: [Note]
  private let handouts: [Note]
  private let figures: [SitePage]
  private let markdown: Markdown
  let scenarioCode: ScenarioCode
  let challengeFiles: [ChallengeFile]
  /// The repository that readers are told to clone, if its address is known.
  private let repository: Repository?

  /// The modules other than the lessons that get a page, with the pages' titles.
  private static let supportingModules: [(module: String, title: String)] = [
    ("Classroom", SiteBar.classroom.title),
    ("Vocabulary", "Core types"), ("Simulator", "The simulator"), ("Checkers", "The rule checkers"),
    ("Properties", "The names of the rules"),
    ("Linearizability", "The linearizability checker"), ("FileDisk", "File storage"), ("Wire", "The wire format"),
    ("Cluster", "The networked server"),
  ]

  /// The note that lists the rules. `RulePage` has the same content, so links to the note lead there.
  private static let rulesNote = "Notes/reference/rules.md"
  /// The documentation's index. `FrontPage.contents` replaces it.
  private static let index = "Notes/README.md"

  init(of checkout: Checkout, repository: Repository? = nil) throws {
    self.checkout = checkout
    self.repository = repository
    lessons = Lesson.all.filter { !checkout.isUnreleased($0) }
    solutions = try lessons.map {
      try SourcePage(name: $0.page, title: $0.title, folder: $0.sourceFolder, lesson: $0, in: checkout)
    }
    tests = try lessons.map {
      let title = "Lesson \($0.number) tests"
      return try SourcePage(
        name: $0.testPage, title: title, folder: $0.testFolder, lesson: $0, isTestSuite: true, in: checkout)
    }
    bugIndexes = try lessons.map { try KnownBugIndex(of: $0, in: checkout) }
    let presentModules = Self.supportingModules.filter { checkout.exists(Layout.folder(of: $0.module)) }
    supportingPages = try presentModules.map { module, title in
      try SourcePage(name: "code-\(module).html", title: title, folder: Layout.folder(of: module), in: checkout)
    }
    // Hints and answer keys are not published, and scenarios and challenges have pages of their own.
    let paths = checkout.files(in: "Notes", endingIn: ".md")
      .filter { $0 != "README.md" && !$0.hasPrefix("Hints/") && !$0.hasPrefix("stories/") }
      .map { "Notes/\($0)" }.filter {
        !$0.hasPrefix(Lesson.answerKeyFolder + "/") && !ChallengeFile.isScenario($0)
      }
    notes = try paths.filter { $0 != Self.rulesNote }
      .map { Note(path: $0, text: try checkout.text(of: $0)) }.sorted { $0.page < $1.page }
    handouts = try lessons.map { Note(path: $0.handout, text: try checkout.text(of: $0.handout)) }

    var documents = Self.substitutes(showing: solutions + supportingPages + tests, in: checkout)
    for note in notes {
      let files = solutions.first(where: { $0.name == note.page })?.files ?? []
      documents[note.path] = References.Document(page: note.page, anchors: note.anchors(files: files))
    }
    for (lesson, handout) in zip(lessons, handouts) {
      documents[handout.path] = References.Document(page: lesson.handoutPage, anchors: handout.anchors(files: []))
    }
    let scenarios = try RunPages.readScenarios(in: checkout).map(\.note)
    for note in try scenarios + RunPages.readScenarios(in: checkout, below: ScenarioFile.classroomFolder).map(\.note) {
      documents[note.path] = References.Document(page: note.runPage, anchors: note.stepAnchors)
    }
    figures = try checkout.files(in: Lesson.figureFolder, endingIn: ".svg").map { name in
      let path = "\(Lesson.figureFolder)/\(name)"
      let page = "figure-\(name.replacing("/", with: "-"))"
      documents[path] = References.Document(page: page)
      return SitePage(name: page, html: try checkout.text(of: path))
    }
    var references = References(of: solutions + supportingPages + tests, documents: documents)
    references.codePages = Set(solutions.map(\.name) + scenarios.map(\.runPage))
    references.checkout = checkout
    references.repository = repository
    for (lesson, (solution, bugs)) in zip(lessons, zip(solutions, bugIndexes)) {
      references.bugs[lesson.zooFolder] = bugs.addresses(in: solution)
    }
    markdown = Markdown(references: references)
    scenarioCode = try ScenarioCode(in: checkout, references: references)
    challengeFiles = try ChallengeFile.all(in: checkout, markdown: markdown)
  }

  /// The pages that stand in for a folder, or for a file that has no page of its own.
  private static func substitutes(showing sources: [SourcePage], in checkout: Checkout) -> [String: References.Document]
  {
    var pages = [
      rulesNote: Rule.page, index: FrontPage.contentsLink.address, ScenarioFile.folder: SiteBar.playground.address,
      Lesson.challengeFolder: ChallengesPage.name,
    ]
    for source in sources { pages[source.folder] = source.name }
    for path in checkout.files(below: Lesson.challengeFolder).filter(ChallengeFile.isScenario) {
      pages[path] = "\(ChallengesPage.name)#\(Note(path: path, text: "").name)"
    }
    return pages.mapValues { References.Document(page: $0) }
  }

  /// The modules whose source code the book shows.
  var modules: [String] {
    (solutions + supportingPages).compactMap { $0.files.first.flatMap { Layout.module(containing: $0.path) } }
  }

  /// Returns all files of the site, starting with the front page. Without servers, the playground plays recordings.
  ///
  /// - Parameter progress: receives the title of each part as it begins.
  func pages(with servers: LiveServers? = nil, progress: (String) -> Void = { _ in }) throws -> [SitePage] {
    let challenges = ChallengesPage(files: challengeFiles, liveLessons: servers?.lessons.map(\.number) ?? [])
    let runs = try RunPages(
      in: checkout, lessons: lessons, bugIndexes: bugIndexes, code: scenarioCode, notes: notes, servers: servers,
      challenges: challenges.playable)
    let hunts = try zip(lessons, bugIndexes).filter { !$1.isEmpty }.map { lesson, bugIndex in
      try HuntPage(lesson: lesson, bugIndex: bugIndex, markdown: markdown, in: checkout)
    }
    let chapters = lessons.enumerated().flatMap { index, lesson in
      progress(lesson.title)
      return chapter(at: index, bugIndex: bugIndexes[index], runs: runs, challenges: challenges)
        + hunts.filter { $0.lesson == lesson }.map(\.article)
    }
    let rules = RulePage(rules: Rule.all, markdown: markdown, lessons: Array(zip(solutions, bugIndexes))).article
    let groups = guides(including: rules)
    let front = FrontPage(
      lessons: lessons, groups: groups, sources: supportingPages, checkout: checkout, repository: repository)
    var guides = groups.flatMap(\.articles)
    let opening = guides.firstIndex { $0.name == FrontPage.foundations }.map { [guides.remove(at: $0)] } ?? []
    let sources = supportingPages.map { page in
      progress(page.title)
      return article(of: page, runs: runs)
    }
    let rest = opening + chapters + [challenges.article] + guides + sources
    let order = [SiteBar.home, SiteBar.tour] + rest.map { SiteLink(address: $0.name, title: $0.title) }
    let layout = ArticleLayout(bar: SiteBar(lessons: lessons, in: checkout), readingOrder: order)
    let narration = runs.tour.map { markdown.markup(of: $0.text) }
    let tour = Article(name: SiteBar.tour.address, title: SiteBar.tour.title, content: "\(narration)")
    let index = SearchIndex(
      pages: order + [SiteBar.playground], glossary: notes.first { $0.page == SiteBar.glossary.address },
      articles: rest + [tour], sources: solutions + supportingPages + tests)
    return try ([front.article, front.contents] + rest).map(layout.page) + runs.pages + figures
      + SitePage.assets(in: checkout)
      + [index.script()]
  }

  /// A lesson's page, its handout and its tests.
  private func chapter(at index: Int, bugIndex: KnownBugIndex, runs: RunPages, challenges: ChallengesPage) -> [Article]
  {
    let lesson = lessons[index]
    let handout = handouts[index]
    let code = SourcePageMarkup(
      source: solutions[index], markdown: markdown.about(lesson).at(lesson.note), level: 3, bugIndex: bugIndex,
      scenarioCode: scenarioCode)
    let page = LessonPage(
      lesson: lesson, lessons: lessons, note: notes.first { $0.path == lesson.note }, handout: handout, code: code,
      scenarios: runs.scenarios(of: lesson), isLive: challenges.liveLessons.contains(lesson.number),
      challenges: challenges.invitation(for: lesson), checkout: checkout, repository: repository)
    return [page.article, article(of: handout, named: lesson.handoutPage), article(of: tests[index], runs: runs)]
  }

  /// The notes that belong to no lesson, grouped and ordered as in the documentation's index. Unlisted notes come last,
  /// and a student repository has no index.
  private func guides(including rules: Article) -> [FrontPage.Group] {
    var guides = [Self.rulesNote: rules]
    for note in notes where note.lesson == nil { guides[note.path] = article(of: note, named: note.page) }
    let listed = Note(path: Self.index, text: (try? checkout.text(of: Self.index)) ?? "").parts.map { part in
      let paths = MarkdownLink.all(in: part.text, at: Self.index).map(\.path)
      return FrontPage.Group(title: part.title, articles: paths.compactMap { guides.removeValue(forKey: $0) })
    }
    let unlisted = FrontPage.Group(title: nil, articles: guides.sorted { $0.key < $1.key }.map(\.value))
    return (listed + [unlisted]).filter { !$0.articles.isEmpty }
  }

  private func article(of note: Note, named name: String) -> Article {
    Article(name: name, title: note.title, content: markdown.at(note.path).markup(of: note.text))
  }

  private func article(of source: SourcePage, runs: RunPages) -> Article {
    var markup = SourcePageMarkup(source: source, markdown: markdown, level: 2)
    guard source.name == SiteBar.classroom.address else { return markup.article() }
    markup.scenarioCode = scenarioCode
    let scenarios: Markup = """
      <h2 id="watch">Watch it run</h2>
      <p>Each step shows the code that ran, and the values that it saw. This code gives away much of labs 1 and 2.</p>
      \(runs.classroom.enumerated().map { $1.markup(isOpen: $0 == 0, markdown: markdown) })
      """
    return markup.article(introducedBy: scenarios)
  }
}
