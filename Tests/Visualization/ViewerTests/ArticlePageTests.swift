import Console
import Course
import CourseTestSupport
import TestTraits
import Testing

@testable import book

/// The scripts that every article of the site loads. `Browser` defines the steps' helpers.
@Suite("An article's page", .deadline, .browser)
struct ArticlePageTests {
  private static let article = Article(
    name: "a.html", title: "Votes",
    content: """
      <div class="panel"><h2 id="rules">Vote rules</h2></div><h2 id="tags">Vote &lt;b&gt;</h2><h2 id="vote">Vote</h2>
      <h2 id="faults">Faults</h2><p>A server crashed while PreCandidacy had &lt;i&gt;.</p><p>The match index grows.</p>
      <h2 id="many">Many</h2>\((1...30).map { number -> Markup in "<p>Heartbeat \(number)</p>" })
      <h2 id="reads">Reads</h2><p>A lease expires.</p><h2 id="code">Code</h2><p class="warning">A lease.</p>
      <iframe></iframe><iframe srcdoc="<script>parent.postMessage({ viewerHeight: 345 }, '*')</script>"></iframe>
      <details class="section"><summary><h2 id="folded">Folded</h2></summary></details>
      """)

  /// `search` types a query and waits for its results. `texts` joins the texts of the elements that match a selector.
  private static let searchHelpers = """
    await ready(() => document.readyState === "complete");
    const input = document.querySelector(".site-bar input");
    const pressKey = key => input.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
    const search = async query => {
      input.focus();
      pressKey("Escape");
      input.value = query;
      input.dispatchEvent(new Event("input"));
      await ready(() => typeof SiteSearch !== "undefined");
      while (text("[role=status]") === "") await wait(10);
    };
    const texts = selector => [...document.querySelectorAll(selector)].map(element => element.textContent).join();

    """

  @Test("an embedded frame gets the height that it reports")
  func frameHeights() throws {
    try runSteps(
      """
      const frames = document.querySelectorAll("iframe");
      await ready(() => frames[1].style.height !== "");
      expect([...frames].map(frame => frame.offsetHeight).join(), "620,345", "the heights of the frames");
      """)
  }

  @Test("the search loads on first use, and matches other spellings, synonyms and parts of a query")
  func searchMatches() throws {
    try runSteps(
      Self.searchHelpers + """
        expect(count("script[src*=search]"), 0, "the search's scripts before it is used");
        await search("zebra");
        expect(text("[role=status]"), "No results", "without a match");
        for (const [query, marked] of [
          ["what happens when nodes crash?", "server,crashed"], ["pre-candidacy", "PreCandidacy"],
          ["pre candidacy", "PreCandidacy"], ["matchIndex[]", "match index"], ["precand", "PreCandidacy"],
          ["zebra crashes", "crashed"],
        ]) {
          await search(query);
          expect(texts("[role=option] mark"), marked, `the matches of ${query}`);
        }
        expect(text("[role=status]"), "1 result with some of the words", "with a partial match");
        expect(text("[role=option] span"), "A server crashed while PreCandidacy had <i>.", "the excerpt");
        expect(text(document.querySelector("[role=option]").hash), text("[role=option] span"), "the link's target");
        """)
  }

  @Test("the search ranks its results, labels spoilers, and works with the keyboard")
  func searchResults() throws {
    try runSteps(
      Self.searchHelpers + """
        await search("lease");
        expect(texts("[role=option] b"), "Reads,Code", "an explanation and a spoiler");
        expect(texts("[role=option] strong"), "Spoiler: reference solution", "the labels");

        await search("heartbeats");
        for (let step = 0; step < 40; step += 1) pressKey("ArrowDown");
        expect(text("[aria-selected=true] span"), "Heartbeat 30", "the last result");

        await search("VOTE ");
        expect(texts("[role=option] b").split(",").slice(0, 3).join(), "Votes,Vote,Vote <b>", "the best results");

        let opened = null;
        addEventListener("click", event => { event.preventDefault(); opened = event.target.getAttribute("href"); });
        addEventListener("keydown", event => { throw new Error(`the page received ${event.key}`); });
        for (const key of ["ArrowDown", "ArrowDown", "ArrowUp", "Enter"]) pressKey(key);
        expect(opened, "a.html#vote", "the result that Enter opens");
        """)
  }

  @Test("a link to a paragraph that has been removed opens its section")
  func removedParagraph() throws {
    try runSteps(
      """
      await ready(() => document.readyState === "complete");
      location.hash = "#folded-p9";
      dispatchEvent(new Event("hashchange"));
      expect(count(".section[open]"), 1, "the sections that a link to a removed paragraph opens");
      """)
  }

  /// Opens the article in a site of its own, and expects the steps to pass.
  private func runSteps(_ steps: String, at location: SourceLocation = #_sourceLocation) throws {
    try withCheckout(of: []) { site in
      let link = SiteLink(address: Self.article.name, title: Self.article.title)
      let index = try SearchIndex(pages: [link], glossary: nil, articles: [Self.article], sources: []).script()
      for file in try SitePage.assets(in: .repository) + [index] { try site.write(file.html, to: file.name) }
      // The browser opens a copy of the page in another folder.
      let page = ArticleLayout(bar: SiteBar(lessons: [], in: .repository), readingOrder: []).page(of: Self.article).html
        .replacing("<head>", with: "<head><base href=\"\(site.url("a.html").absoluteString)\">")
      try site.write(page, to: "a.html")
      let outcome = try #require(Browser.installed).run(steps, in: site.url("a.html"))
      #expect(outcome == "passed", sourceLocation: location)
    }
  }
}
