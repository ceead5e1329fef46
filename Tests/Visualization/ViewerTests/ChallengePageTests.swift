import Course
import CourseTestSupport
import TestTraits
import Testing

/// In a challenge, the reader makes faulty servers violate a safety rule. A move is a playground command, and a near
/// miss is a run that only seems to violate the rule.
@Suite(
  "The website's challenges", .deadline, .serialized,
  .browser,
  .enabled(if: GeneratedSite.folder != nil, "RAFTLABS_SITE names no site"))
struct ChallengePageTests {
  private static let names = Checkout.repository.files(in: Lesson.challengeFolder, endingIn: ".md").map {
    String($0.dropLast(".md".count))
  }

  /// Opens a challenge, and expects the steps to pass. `tap` clicks a button, `follow` opens a link to the challenge,
  /// `stored` returns the saved winning link, and `link` encodes the moves of the solution.
  private func runSteps(_ steps: String, _ name: String = "1-forgotten-vote", window: String = "1280,800") throws {
    let script = """
      const isShown = selector => document.querySelector(selector).checkVisibility();
      const awaitChange = async (selector, action) => {
        const oldText = text(selector);
        action();
        await ready(() => text(selector) !== oldText);
      };
      // Clicks whatever is on the screen at a button's center.
      const tap = (selector, changed = ".progress") => awaitChange(changed, () => {
        const button = document.querySelector(selector);
        button.scrollIntoView({ block: "center" });
        const { x, y, width, height } = button.getBoundingClientRect();
        expect(document.elementFromPoint(x + width / 2, y + height / 2), button, selector);
        button.focus();
        button.click();
      });
      const follow = fields => awaitChange(".challenge-panel", () => location.hash = `challenge=\(name)&${fields}`);
      const stored = () => localStorage.getItem("raftlabs.challenge.\(name)");
      await ready(() => !count(".loading"));
      const { module, challenges } = JSON.parse(text("#servers"));
      const challenge = challenges.find(({ name }) => name === "\(name)");
      let solution;
      await inRealTime(async () => solution = await Attempt.start((await Servers.load(module)).module, challenge));
      // `make` performs a move, and returns whether the challenge allowed it.
      for (const command of challenge.solution) expect(solution.make(command), true, command);
      const link = solution.commands.join(".").replaceAll(" ", "-");
      \(steps)
      """
    try GeneratedSite.run(
      script, link: "#challenge=\(name)", options: ["--window-size=\(window)", "--force-prefers-reduced-motion"])
  }

  @Test(
    "clicking the solution wins, and the replay stops before the violation", arguments: names, ["1280,800", "390,664"])
  func clicking(name: String, window: String) throws {
    try runSteps(
      """
      for (const command of solution.commands) {
        expect(isShown(".win"), false, `won before ${command}`);
        const feedback = text(".board") + text(".progress") + text(".near-miss");
        expect(/stuck|undo|start over|impossible|is now lost|is gone/i.test(feedback), false, feedback);
        const label = document.querySelector(".server .term");
        expect(parseFloat(getComputedStyle(label).fontSize) * label.getScreenCTM().a >= 9, true, "legible labels");
        await tap(`[data-move="${command}"]`);
        expect(document.activeElement.matches(".board button, .win h2"), true, "the focus is kept");
        expect(document.documentElement.scrollWidth <= innerWidth, true, "the page fits");
      }
      expect(isShown(".win") && !text(".win").includes("cannot print"), true, "won");
      expect(stored(), `challenge=${challenge.name}&v=1&moves=${link}`, "the stored link");
      const events = () => Number(document.querySelector("[name=time]").max);
      const eventsBeforeViolation = events() - 1;
      await tap("[data-action=replay]", ".whose-run");
      expect(events() < eventsBeforeViolation, true, "the replay is shorter");
      """, name, window: window)
  }

  @Test("a link shows its verdict and the first difference, and can be stepped through without solving the challenge")
  func link() throws {
    try runSteps(
      """
      await follow(`v=1&moves=${link}.`);
      expect(text(".harm"), "Election Safety is violated. S1 and S3 were both elected in term 1.", "the verdict");
      expect(text(".difference").includes("move 4"), true, "the restart differs");
      expect(text(".correct"), "The correct S2 has voted for S1.", "the difference");
      await tap("[data-action=undo]");
      expect(!isShown(".win") && text(".progress").startsWith("Not solved"), true, "undone");
      await tap("[data-action=redo]");
      expect(isShown(".win"), true, "redone");
      expect(stored(), null, "the stored link");
      """)
  }

  @Test(
    "a near miss is explained",
    arguments: [
      ("2-truncation", "copy-12.deliver-14.deliver-12.lose-all.fire-S2-election.deliver-all", "No server applied it"),
      ("2-figure-8", "lose-all.fire-S2-election.deliver-all", "never committed"),
      (
        "3-early-reply", "deliver-12.deliver-14.crash-S2.start-S2.lose-all.fire-S2-election.deliver-16.deliver-17",
        "still on S1"
      ),
      ("1-old-vote", "deliver-0.deliver-2.fire-S2-election.deliver-S2-S3.deliver-S3-S2", "different terms"),
      (
        "8-local-read", "isolate-S1.fire-S2-election.deliver-all.put-C1-x2.read-S1.fire-C1-retry.deliver-all",
        "read began before"
      ),
      ("8-local-read", "fire-S2-election.deliver-S2-S1", "S1 ignores the PreVote, because it is the leader"),
    ])
  func nearMiss(name: String, moves: String, reason: String) throws {
    try runSteps(
      """
      expect(text(".near-miss"), "", "the start");
      await follow("v=1&moves=\(moves)");
      const feedback = text(".notice") + text(".progress") + text(".near-miss");
      expect(feedback.startsWith("Not solved") && feedback.includes("\(reason)"), true, feedback);
      """, name)
  }

  @Test("dropping several messages in a row is not a difference")
  func drops() throws {
    try runSteps(
      """
      await follow(`v=1&moves=lose-13.lose-15.${link}`);
      expect(text(".difference").includes("move 7,"), true, text(".difference"));
      expect(text(".faulty") + text(".correct"), "The faulty S2 has 2 entries.The correct S2 has 3 entries.", "states");
      """, "2-truncation")
  }

  @Test("a link cannot use moves that the challenge does not offer, and its text stays text")
  func forgedLink() throws {
    try runSteps(
      """
      for (const move of ["start-S2-1-1", "fire-S1-election", "run-100", "deliver-99", "<img>"]) {
        await follow(`v=1&moves=crash-S2.${move}.start-S2.${link}`);
        expect(text(".notice").includes(`move 2: “${move.replaceAll("-", " ")}”`), true, move);
        expect(isShown(".win"), false, move);
      }
      await follow(`v=1&moves=${link}`);
      await follow(`v=2&moves=${link}`);
      expect(text(".notice").includes("format 2") && !isShown(".win"), true, "a later format");
      """)
  }

  @Test("the solution comes after two hints, and Redo plays it")
  func hints() throws {
    try runSteps(
      """
      await tap("[data-move='crash S1']");
      for (const summary of document.querySelectorAll(".hints summary")) {
        expect(isShown(".solution-moves"), false, summary.textContent);
        summary.click();
      }
      await tap("[data-action=solution]");
      for (const _ of solution.commands) await tap("[data-action=redo]");
      expect(isShown(".win") && stored() === null, true, "won, but not solved");
      """)
  }
}
