import Console
import Course

/// The list of challenges. Each opens in the playground's page, so that a reader downloads the servers only once.
struct ChallengesPage {
  static let name = "challenges.html"

  let files: [ChallengeFile]
  /// The lessons whose servers the playground has.
  let liveLessons: [Int]

  var playable: [Playgrounds.Challenge] { files.map(\.challenge).filter { liveLessons.contains($0.lesson) } }

  var article: Article {
    let content: Markup = """
      <h1>Challenges</h1>
      <p class="lead">Each of these clusters has one flaw. You control the network, the timers and the crashes. Can you
      make the flaw do real harm?</p>
      <p>You win by causing two leaders in one term, the loss of a committed entry, or a wrong result for a client. Any
      schedule that does it counts. If Raft is new to you, take
      <a href="\(SiteBar.tour.address)">the tour</a> first.</p>
      \(warning)
      \(files.map(entry))
      <script src="challenges.js"></script>
      """
    return Article(name: Self.name, title: "Challenges", content: content)
  }

  /// A paragraph for a lesson's page, with links to that lesson's challenges.
  func invitation(for lesson: Lesson) -> Markup {
    let items = files.map(\.challenge).filter { $0.lesson == lesson.number }.map { challenge -> Markup in
      "<li><a href=\"\(Self.name)#\(challenge.name)\">\(challenge.title)</a></li>"
    }
    let sentence: Markup = "In <a href=\"\(Self.name)\">the challenges</a>, you break a faulty Raft by hand."
    return items.isEmpty ? "<p>\(sentence)</p>" : "<p>\(sentence) For this lesson, try:</p><ul>\(items)</ul>"
  }

  private var warning: Markup {
    if files.isEmpty {
      return """
        <p class="warning">There are no challenges here yet. Each runs on a lesson’s reference solution, and appears
        once that solution has been handed out.</p>
        """
    }
    guard playable.isEmpty else { return "" }
    return """
      <p class="warning">The challenges need live servers, which this copy of the site lacks. Generate it with
      <code>swift run lab book</code> and a toolchain from <a href="https://www.swift.org/install">swift.org</a>.</p>
      """
  }

  private func entry(_ file: ChallengeFile) -> Markup {
    let challenge = file.challenge
    let link: Markup = "<a href=\"\(SiteBar.playground.address)#challenge=\(challenge.name)\">\(challenge.title)</a>"
    return """
      <section class="challenge" data-name="\(challenge.name)">
      <h2 id="\(challenge.name)">\(liveLessons.contains(challenge.lesson) ? link : "\(challenge.title)")</h2>
      <p class="level">Lesson \(challenge.lesson), \(String(describing: file.difficulty)) <a class="solved"></a></p>
      \(Markup(stringLiteral: challenge.sections["Flaw"] ?? ""))
      </section>
      """
  }
}
