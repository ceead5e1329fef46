import Console
import Course
import CourseTestSupport
import TestTraits
import Testing

@testable import book

/// A fold is a `<details>` element. Reader's mode is the setting that unfolds all solutions.
@Suite("The folds of a page", .deadline, .browser)
struct FoldPageTests {
  private static let heading: Markup = "<!doctype html><title></title><div class=\"panel\"><h2>Folds</h2></div>"
  private static let page: Markup = """
    \(heading)<a href="#two">Two</a>
    \(Fold.toggle(".solution", "all solutions"))
    \(Fold.section("A file", Fold.solution("One", "1", id: "one"), isOpen: false))
    \(Fold.solution("Two", "2", id: "two"))
    """

  private static let linkSteps = """
    const folds = [...document.querySelectorAll("details")];
    // One digit per fold, which is 1 if the fold is open.
    const state = () => folds.map(fold => Number(fold.open)).join("");
    await ready(() => document.readyState === "complete");
    expect(state(), "110", "after loading");
    document.querySelector("a").click();
    await ready(() => folds[2].open);
    folds[2].open = false;
    document.querySelector("a").click();
    expect(state(), "111", "after following the same link again");
    await ready(() => text("button") === "Fold all solutions");
    click("button");
    expect(state(), "100", "after folding all");
    click("button");
    expect(state(), "111", "after unfolding all");
    """

  @Test("a link to a line that has moved opens the nearest section of code")
  func movedLine() throws {
    let folds = [10, 20].map { Fold.section("A file", "<p id=\"log.swift-\($0)\">Code</p>", isOpen: false) }
    let steps = """
      await ready(() => document.readyState === "complete");
      expect([...document.querySelectorAll("details")].map(fold => fold.open).join(), "false,true", "the open fold");
      """
    #expect(try run(steps, in: "\(Self.heading)\(folds)", script: "folds.js", link: "#log.swift-17") == "passed")
  }

  @Test("an address selects reader's mode, which unfolds the solutions and is remembered until it is turned off")
  func readerMode() throws {
    let steps = """
      const state = () => [count("[open]"), count(".reader"), localStorage.length, location.search].join();
      await ready(() => document.readyState === "complete");
      expect(state(), "1,1,1,", "after loading");
      click(".reader-badge");
      expect(state(), "0,0,0,", "after turning it off");
      click("[data-reader-mode]");
      expect(state(), "1,1,1,", "after turning it on");
      document.documentElement.className = "";
      eval(text("script#behavior"));
      expect(count(".reader"), 1, "the next page's mode");
      """
    let page: Markup = "\(Self.heading)\(ReaderMode.buttons)\(Fold.solution("One", "1", id: "one"))"
    #expect(try run(steps, in: page, script: "reader-mode.js", link: "?reader") == "passed")
  }

  @Test("a link opens the folds around its target, and a button opens and closes all solutions")
  func links() throws {
    #expect(try run(Self.linkSteps, in: Self.page, script: "folds.js", link: "#one") == "passed")
  }

  private func run(_ steps: String, in page: Markup, script: String, link: String) throws -> String {
    let code = try Checkout.repository.text(of: "\(Layout.folder(of: "book"))/Assets/\(script)")
    return try withCheckout(of: []) { folder in
      try folder.write("\(page.text)<script id=\"behavior\">\(code)</script>", to: "folds.html")
      return try #require(Browser.installed).run(steps, in: folder.url("folds.html"), link: link)
    }
  }
}
