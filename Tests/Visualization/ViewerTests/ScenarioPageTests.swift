import Course
import CourseTestSupport
import TestTraits
import Testing

/// The pages that play scenarios from their recordings, without WebAssembly. A `.story` page has a single scenario, and
/// the tour is the site's animated introduction.
@Suite("Scenarios and the tour", .deadline, .browser)
struct ScenarioPageTests {
  /// `next` goes to the next step and waits until its animation is over. `logs` lists each entry's term or command,
  /// with a plus if it is committed, and a star if its server knows that.
  private static let helpers = """
    const next = async () => { click("[name=goOn]"); await finished(); };
    const isOver = () => count("[name=goOn][aria-disabled=true]") === 1;
    document.querySelector("[name=speed]").value = "16";
    document.querySelector("[name=speed]").dispatchEvent(new Event("change"));

    """

  private func runSteps(
    _ steps: String, _ presentation: Playgrounds.Presentation, _ scenarios: [ScenarioFile], link: String = "",
    options: [String] = []
  ) throws {
    let content = try Playgrounds(presentation, stories: scenarios, lessons: Lesson.all).content
    let outcome = try #require(Browser.installed).run(Self.helpers + steps, content, link: link, options: options)
    #expect(outcome == "passed")
  }

  private func scenarioFiles(_ names: String...) throws -> [ScenarioFile] {
    try names.map { try #require(try ScenarioFile(at: "\(ScenarioFile.folder)/\($0).md", in: .repository)) }
  }

  @Test("Figure 8 shows the paper's panels one click at a time, and Back and Forward move between them")
  func figure8() throws {
    let steps = """
      const panels = [
        "1 2 2 / 1 2 2 / 1 / 1 / 1", "1 2 2 / 1 2 2 / 1 / 1 / 1 3", "1 2 2 4 / 1 2 2 / 1 2 2 / 1 / 1 3",
        Array(5).fill("1* 3* 5*").join(" / "), "1* 2* 2* 4* / 1+ 2+ 2+ 4+ / 1+ 2+ 2+ 4+ / 1+ / 1+ 3",
      ];
      const positions = () => JSON.stringify([...document.querySelectorAll("[name=goOn], [name=play], .logs")]
        .map(control => control.getBoundingClientRect().top));
      const start = positions();
      for (const [number, panel] of panels.entries()) {
        await next();
        expect(text(".text p").slice(0, 3) + logs(), `(${"abcde"[number]})${panel}`, "the panel");
        expect(positions(), start, "the position of the controls");
      }
      expect(/^event \\d+$/.test(text(".clock")) && !text(".diagram").includes("0.000"), true, "numbers, not times");
      history.back();
      await ready(() => text(".text p").startsWith("(d)"));
      history.forward();
      await ready(() => text(".text p").startsWith("(e)"));
      await next();
      await next();
      expect(isOver() && text(".text p").startsWith("A leader therefore"), true, "the conclusion");
      """
    try runSteps(steps, .story, scenarioFiles("2-figure-8"))
  }

  @Test("the quorum journal's scenario shows journal nodes and epochs instead of followers and terms")
  func quorumJournal() throws {
    let steps = """
      for (let step = 0; step < 3; step += 1) await next();
      expect(logs(), "1+ / 1+ 1+ / 1+ 1+ 1", "the copies after the fenced write");
      const labels = [...document.querySelectorAll("[data-server]")].map(node => node.getAttribute("aria-label"));
      expect(labels.slice(1).join(), "S2 epoch 2 promised epoch 2,S3 epoch 1 promised epoch 1", "the nodes");
      for (let step = 0; step < 3; step += 1) await next();
      expect(logs(), "2* 2* / 2* 2* / 2* 2*", "the copies after the recovery");
      expect(/follower|term|vote request/.test(text(".legend") + text(".logs caption")), false, "Raft's terminology");
      """
    try runSteps(steps, .story, scenarioFiles("9-takeover"))
  }

  @Test("a journal node's finalized edits stay finalized while it is down")
  func crashedJournalNode() throws {
    let steps = """
      for (let step = 0; step < 3; step += 1) await next();
      expect(text("[data-server=S1] .label") + " " + logs(), "crashed 2* / 2+ / 1+ 1", "the copies");
      """
    try runSteps(steps, .story, scenarioFiles("9-two-recoveries"))
  }

  @Test("every scenario plays to its end, finds what it highlights, and has a violation only if it is about one")
  func allScenarios() throws {
    let scenarios = try ScenarioFile.all(of: .repository)
    let steps = """
      expect(document.querySelector(".without-servers").checkVisibility(), true, "the remark about live play");
      const menu = document.querySelector("[name=scene]");
      const violations = [];
      expect(menu.options.length, \(scenarios.count), "scenarios");
      for (const { value } of menu.options) {
        menu.value = value;
        menu.dispatchEvent(new Event("change"));
        await wait(1);
        for (; !isOver(); await wait(1)) {
          click("[name=goOn]");
          expect(text(".notice"), "", value);
        }
        const hasLeader = !value.includes("=9-");
        expect(count(".server.leader, .server.candidate") > 0, hasLeader, value);
        expect(text(".notice"), "", value);
        expect(!count("[name=quiz][hidden]"), /=[12]-(?!lying|.*without)/.test(value), `a quiz in ${value}`);
        if (value.includes("joint")) expect(text("[data-server=S4] .label"), "not a member", "the removed server");
        if (document.querySelector(".verdict").checkVisibility()) violations.push(value.split("=")[1]);
      }
      const unsafe = "2-figure-8-without-the-rule,2-lying-server,8-unequal-clocks,10-copy-and-switch";
      expect(violations.join(), unsafe, "scenarios with a violation");
      """
    try runSteps(steps, .playground, scenarios)
  }

  @Test("links from version 2 open their run, and a link that cannot be opened is explained")
  func links() throws {
    let steps = """
      expect(text(".caption"), "S1 → S2: RequestVote, log ends at 0.0, term 1", "the linked event");
      const open = async hash => { location.hash = hash; await wait(100); await finished(); };
      await open("#run=1.4.1%3Bstart%20all%3Bfire%20S1%20election");
      expect(`${count(".server.candidate")}, ${text(".count")}`, "1, Step 2 of 7", "a run within the scenario");
      await open("#run=1.4.1;start all;crash S1");
      expect(text(".notice").includes("needs live servers for lesson 1"), true, "a run without a recording");
      await open("#run=one");
      expect(text(".notice").includes("damaged") && count(".server") === 4, true, "a damaged link");
      """
    try runSteps(steps, .playground, scenarioFiles("1-split-vote"), link: "#event=6")
  }

  @Test("a scenario's page passes a run that it has not recorded to the playground")
  func forwardedLink() throws {
    let content = try Playgrounds(.story, stories: scenarioFiles("1-split-vote")).content
    // There is no playground next to the test's page, so the browser shows the address as the title of an error page.
    let title = try #require(Browser.installed).run("", content, link: "#run=1.4.1;start%20all;crash%20S1")
    #expect(title.hasSuffix("/playground.html#run=1.4.1%3Bstart+all%3Bcrash+S1"))
  }

  @Test("the quiz needs no expert view, replaces the narration, and asks about Figure 8's entry on a majority")
  func quiz() throws {
    let steps = """
      await finished();
      expect(document.querySelector("[name=quiz]").checkVisibility(), true, "the button");
      click("[name=quiz]");
      const isVisible = query => document.querySelector(query).checkVisibility();
      expect(`${isVisible(".panel .story")} ${isVisible(".text")}`, "true false", "the question and the narration");
      let explanations = "";
      for (let asked = 0; !count("[data-answer=end]"); asked += 1) {
        expect(asked < 1000, true, "the quiz ends");
        click("[data-answer]");
        explanations += text(".panel .story");
        click("[data-answer=next]");
      }
      expect(explanations.includes("index 3, but that entry is from term 2, so S1 cannot tell"), true, "the reason");
      click("[data-answer=end]");
      expect(isVisible(".text") && text(".text p").slice(0, 3), "(d)", "the narration afterward");
      """
    try runSteps(steps, .story, scenarioFiles("2-figure-8"), link: "#scenario=2-figure-8&step=5")
  }

  @Test("every step of the tour fits on a laptop's screen, below the site's navigation bar")
  func tourSize() throws {
    let steps = """
      document.body.insertAdjacentHTML("afterbegin", "<div style='flex: 0 0 48px'></div>");
      for (; !isOver(); await wait(1)) {
        expect(document.documentElement.scrollHeight, innerHeight, text(".count"));
        press("ArrowRight");
      }
      """
    let options = ["--window-size=1366,860", "--force-prefers-reduced-motion"]
    try runSteps(steps, .tour, scenarioFiles("tour/1-one-server", "tour/2-cluster"), options: options)
  }

  @Test("the tour shows only commands, and with reduced motion it jumps to the end of each step")
  func tour() throws {
    let steps = """
      const states = [];
      const answers = [];
      for (; !isOver(); await wait(1)) {
        expect(count(".playing"), 0, "animations");
        states.push(`${count(".group")} groups, ${count(".server.leader")} leaders: ${logs()}`);
        answers.push(document.querySelector(".requests td:last-child")?.className);
        press("ArrowRight");
      }
      const majorityLog = "x=1* y=2* z=4*";
      const minorityLog = "x=1* y=2* z=3";
      const partitionedLogs = [majorityLog, majorityLog, majorityLog, minorityLog, minorityLog];
      expect(states.slice(9, 12).map(step => step.split(": ")[1]).join(),
        "x=1 /  /  /  / ,x=1+ / x=1+ / x=1+ / x=1+ / x=1+,x=1* / x=1+ / x=1+ / x=1+ / x=1+", "a write");
      expect(answers.slice(9, 12).join(), "waiting,waiting,answered", "its client");
      expect(states[1], "0 groups, 0 leaders: x=1*", "the single server");
      expect(states.at(-2), `2 groups, 2 leaders: ${partitionedLogs.join(" / ")}`, "the partition");
      expect(logs(), Array(5).fill(majorityLog).join(" / "), "the logs at the end");
      const choose = async (name, value) => {
        const control = Object.assign(document.querySelector(`[name=${name}]`), { value });
        control.dispatchEvent(new Event("change"));
        await wait(1);
        return `${text(".count")}: ${text("[name=chapter] :checked")}`;
      };
      expect(await choose("chapter", "9"), "Step 10 of 24: A write", "a chapter from the menu");
      expect(await choose("step", "14"), "Step 15 of 24: A crashed leader", "a step from the progress bar");
      """
    try runSteps(
      steps, .tour, scenarioFiles("tour/1-one-server", "tour/2-cluster"), options: ["--force-prefers-reduced-motion"])
  }

  @Test("the front page's cluster repeats by itself, and a scenario's text stays text")
  func loop() throws {
    let steps = """
      expect(text(".text p").startsWith("<\\/script><b>{{title}} s") && count(".text b"), 0, "markup");
      for (const step of [5, 1]) {
        for (let time = 0; !text(".count").startsWith(`Step ${step}`); time += 1) {
          expect(time < 100, true, `step ${step} is reached`);
          await wait(100);
        }
      }
      """
    try withCheckout(of: []) { checkout in
      let file = try scenarioFiles("tour/overview")[0]
      try checkout.write(file.text.replacing("Five", with: "</script><b>{{title}}"), to: file.path)
      try checkout.write(file.recording ?? "", to: ScenarioFile.recordingPath(of: file.path))
      try runSteps(steps, .loop, ScenarioFile.all(in: ScenarioFile.tourFolder, of: checkout))
    }
  }
}
