import Course
import CourseTestSupport
import TestTraits
import Testing

/// What a lecturer needs from a scenario, which the viewer calls a story. `openStep` opens a step of a scenario, and
/// `shown` returns the visible texts that match a selector.
@Suite("Scenarios on a projector", .deadline, .browser)
struct LecturePageTests {
  /// The browser's toolbars take about 140 px of the window's height, which is more than the site's navigation bar.
  @Test("every step fits in the window, and its text grows with it", arguments: [("1024,870", 0), ("1920,1100", 18)])
  func sizes(window: String, minFontSize: Int) throws {
    try runScenarioSteps(
      """
      document.querySelector(".without-servers").remove();
      const size = node => parseFloat(getComputedStyle(node).fontSize) * (node.getScreenCTM?.().a ?? 1);
      const hasText = node => [...node.childNodes].some(child => child.nodeValue?.trim());
      for (const { name, steps } of JSON.parse(text("#servers")).stories.map(file => new Story(file))) {
        location.hash = `#scenario=${name}`;
        dispatchEvent(new Event("hashchange"));
        for (let step = 1; step <= steps.length; step += 1, press("PageDown")) {
          // Waiting only for promises keeps the browser from painting each step, which is slow.
          for (let turn = 0; turn < 50; turn += 1) await null;
          expect(text(".count"), `Step ${step} of ${steps.length}`, name);
          const { scrollWidth, scrollHeight } = document.documentElement;
          expect(`${scrollWidth} ${scrollHeight}`, `${innerWidth} ${innerHeight}`, `the size of ${name}, step ${step}`);
          const small = [...document.querySelectorAll("main :not(title, .panel *, .diagram *)")]
            .find(node => hasText(node) && size(node) < \(minFontSize) && isDisplayed(node));
          expect(small?.textContent, undefined, `small text in ${name}, step ${step}`);
        }
      }
      """, options: ["--window-size=\(window)"])
  }

  @Test("a step highlights what it names, and the legend and the controls are limited to what it needs")
  func focus() throws {
    try runScenarioSteps(
      """
      await openStep("1-split-vote", 2);
      expect(shown(".legend li"), "election timer | vote request", "the legend during an election");
      press("PageUp");
      await ready(() => text(".count").startsWith("Step 1 "));
      expect(shown(".legend li, .highlighted"), "election timer", "the legend before it");
      await openStep("6-lost-response", 7);
      expect(shown(".highlighted"), '1 #3 append a "y" | 2 #3 append a "y" | xy', "the highlights");
      expect(shown(".controls button"), "Play | Expert", "the controls");
      // The Expert button reveals the advanced controls.
      click("[name=expert]");
      expect(shown(".controls button").includes("Sequence"), true, "an expert's controls");
      """)
  }

  @Test("a setup step is not animated, and a highlight that names nothing is reported")
  func directives() throws {
    let steps = """
      await wait(1);
      expect(`${count(".playing")} ${count(".server.leader")} ${count(".requests")}`, "0 3 0", "the first picture");
      expect(text(".notice"), "This step highlights something that is not shown: S9:<b>.", "the notice");
      expect(text(".text").includes("--"), false, "a comment in the narration");
      press("PageDown");
      await ready(() => count(".playing"));
      """
    try withCheckout(of: []) { checkout in
      let file = try #require(try ScenarioFile(at: "\(ScenarioFile.folder)/10-move.md", in: .repository))
      #expect(!file.readableText.contains("<!--"))
      try checkout.write(file.text.replacing("highlight:", with: "highlight: S9:<b>,\n"), to: file.path)
      try checkout.write(file.recording ?? "", to: ScenarioFile.recordingPath(of: file.path))
      let content = try Playgrounds(.story, stories: ScenarioFile.all(of: checkout)).content
      #expect(try #require(Browser.installed).run(steps, content) == "passed")
    }
  }
}
