import Console
import Course
import CourseTestSupport
import TestTraits
import Testing

@testable import book

@Suite("The folds of a page", .deadline, .browser)
struct FoldPageTests {
  private static let page: Markup = """
    <!doctype html><title></title><div class="panel"><h2>Folds</h2></div><a href="#two">Two</a>
    \(Fold.toggle(".solution", "all solutions"))
    \(Fold.section("A file", Fold.solution("One", "1", id: "one"), isOpen: false))
    \(Fold.solution("Two", "2", id: "two"))
    """

  private static let steps = """
    const folds = [...document.querySelectorAll("details")];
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

  @Test("a link opens the folds around its target, and a button opens and closes all solutions")
  func links() throws {
    let script = try Checkout.own.text(of: "\(Layout.folder(of: "book"))/Assets/folds.js")
    try withCheckout(of: []) { folder in
      try folder.write("\(Self.page.text)<script>\(script)</script>", to: "folds.html")
      let outcome = try #require(Browser.installed).run(Self.steps, in: folder.url("folds.html"), link: "#one")
      #expect(outcome == "passed")
    }
  }
}
