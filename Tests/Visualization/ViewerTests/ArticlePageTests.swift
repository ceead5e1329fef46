import Console
import Course
import CourseTestSupport
import Testing

@testable import book

/// The scripts that every article of the site loads. One test covers them all, because a browser is slow to start.
@Suite("An article's page", .enabled(if: Browser.installed != nil, "no Chromium is installed"))
struct ArticlePageTests {
  private static let article = Article(
    name: "a.html", title: "Votes",
    content: """
      <div class="panel"><h2 id="rules">Vote rules</h2></div><h2 id="tags">Vote &lt;b&gt;</h2><h2 id="vote">Vote</h2>
      <iframe></iframe><iframe srcdoc="<script>parent.postMessage({ viewerHeight: 345 }, '*')</script>"></iframe>
      """)

  private static let steps = """
    const frames = document.querySelectorAll("iframe");
    await ready(() => frames[1].style.height !== "");
    expect([...frames].map(frame => frame.offsetHeight).join(), "620,345", "the heights of the frames");

    const input = document.querySelector(".site-bar input");
    const type = async query => {
      const before = text("[role=status]");
      input.focus();
      input.value = query;
      input.dispatchEvent(new Event("input"));
      await ready(() => text("[role=status]") !== before);
    };
    const hit = key => input.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
    await type("zebra");
    expect(text("[role=status]"), "Nothing matches “zebra”.", "without a match");
    await type("VOTE");
    const results = [...document.querySelectorAll("[role=option]")];
    expect(results.map(result => result.firstChild.data).join(), "Vote,Vote rules,Vote <b>", "the results");

    let opened = null;
    addEventListener("click", event => { event.preventDefault(); opened = event.target.getAttribute("href"); });
    addEventListener("keydown", event => { throw new Error(`the page received ${event.key}`); });
    for (const key of ["ArrowDown", "ArrowDown", "ArrowUp", "Enter"]) hit(key);
    expect(opened, "a.html#rules", "the result that Enter opens");
    """

  @Test("a frame gets the height that it reports, and the search works with the keyboard")
  func scripts() throws {
    try withCheckout(of: []) { site in
      let index = try SearchIndex(pages: [], glossary: nil, articles: [Self.article], sources: []).script()
      for file in try SitePage.assets(in: .own) + [index] { try site.write(file.html, to: file.name) }
      // The browser opens a copy of the page in another folder.
      let page = ArticleLayout(bar: SiteBar(lessons: []), order: []).page(of: Self.article).html
        .replacing("<head>", with: "<head><base href=\"\(site.url("a.html").absoluteString)\">")
      try site.write(page, to: "a.html")
      let outcome = try #require(Browser.installed).play(Self.steps, in: site.url("a.html"))
      #expect(outcome == "passed")
    }
  }
}
