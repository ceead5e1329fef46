import Course
import CourseTestSupport
import TestTraits
import Testing

/// In a bug hunt, the reader picks the faulty line of an excerpt. Here, that is line 4 of 6.
@Suite("The bug hunt page", .deadline, .browser)
struct HuntPageTests {
  private static let page = """
    <!doctype html><title></title><div class="panel"><h2>Find the bug</h2></div><span id="score"></span>
    <div class="hunt" data-bug="A1" data-first="4" data-last="4"><p class="verdict"></p>
    <ol class="lines"><li>1</li><li>2</li><li>3</li><li>4</li><li>5</li><li>6</li></ol>
    <div class="answer" hidden></div></div>
    """

  @Test("a reader finds the bug with the keyboard, a wrong line costs one try, and feedback is in the line")
  func keyboard() throws {
    let steps = """
      const lines = document.querySelectorAll(".lines li");
      const pressKey = key =>
        document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
      lines[0].focus();
      ["ArrowUp", "Enter", "Enter", "Enter"].forEach(pressKey);
      expect(text(".verdict"), "The bug is below that line. You have 2 tries left.", "after a wrong line");
      expect(text("li:nth-child(1) .feedback"), text(".verdict"), "in the wrong line");
      ["End", "ArrowUp", "ArrowUp", "ArrowUp", "ArrowDown", "Enter"].forEach(pressKey);
      expect(count("[tabindex='0']"), 1, "the number of tab stops");
      expect(text("#score"), "Found 1 of 1.", "the score");
      expect(text("li:nth-child(4) .feedback"), "Correct.", "in the right line");
      expect(lines[3].querySelector(".answer")?.hidden, false, "whether the explanation in that line is hidden");
      expect(text(".verdict"), "Correct.", "after the right one");
      """
    #expect(try outcome(of: steps) == "passed")
  }

  @Test("after the last wrong try, the page scrolls to the bug and explains it there")
  func reveal() throws {
    let steps = """
      const lines = [...document.querySelectorAll(".lines li")];
      lines[2].style.height = lines[4].style.height = "3000px";
      for (const index of [5, 1, 0]) lines[index].click();
      const { top, bottom } = lines[3].getBoundingClientRect();
      expect(top > -1 && bottom < innerHeight, true, "whether the faulty line is on the screen");
      expect(document.activeElement, lines[3], "the focus");
      expect(text(".right .feedback"), "No tries left. The bug is in the highlighted code.", "in the faulty line");
      expect(lines[3].querySelector(".answer")?.hidden, false, "whether the explanation in that line is hidden");
      """
    #expect(try outcome(of: steps) == "passed")
  }

  private func outcome(of steps: String) throws -> String {
    try withCheckout(of: []) { folder in
      try folder.write(
        "\(Self.page)<script>\(Checkout.repository.text(of: "Sources/Visualization/book/hunt.js"))</script>",
        to: "hunt.html")
      return try #require(Browser.installed).run(steps, in: folder.url("hunt.html"))
    }
  }
}
