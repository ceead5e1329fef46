import Console
import Course
import CourseTestSupport
import TestTraits
import Testing

/// The code pane shows the code that each event of a run executed. In the viewer, a story is a scenario, and the stage
/// is the picture of the cluster.
@Suite("The code pane", .deadline, .browser)
struct CodePaneTests {
  /// `visibleTexts` joins the texts of the matching elements, and `firstFunction` selects the function at the top.
  private static let helpers = """
    const visibleTexts = query => [...document.querySelectorAll(query)].filter(node => node.checkVisibility())
      .map(node => node.textContent).join(" | ");
    const firstFunction = ".functions > .function:first-child";
    const box = query => document.querySelector(query).getBoundingClientRect();
    const step = number => ready(() => text(".count").startsWith(`Step ${number} `));
    await ready(() => text(".count"));

    """

  /// Reads a scenario file, and annotates its recording with the code that each event executed.
  private func scenario(_ name: String, warning: String? = "Spoilers.") throws -> ScenarioFile {
    var file = try #require(try ScenarioFile(at: "\(ScenarioFile.folder)/\(name).md", in: .repository))
    var listing = try #require(file.code(in: .repository, TokenizedFiles(in: .repository)))
    listing.warning = warning
    file.recording = try listing.annotatedRecording()
    return file
  }

  private func run(_ steps: String, link: String, window: String = "1366,900") throws -> String {
    let content = try Playgrounds(.story, stories: [scenario("2-figure-8")]).content
    let options = ["--force-prefers-reduced-motion", "--window-size=\(window)"]
    return try #require(Browser.installed).run(Self.helpers + steps, content, link: link, options: options)
  }

  @Test("the code is hidden behind its warning, and then follows the steps and their events")
  func stepping() throws {
    let steps = """
      expect(`${count(".line")} ${visibleTexts(".code-toggle *")}`,
        "0 Spoilers. | Show the code", "before the reader asks");
      click(".code-toggle button");
      expect(text(".code h2"), "On S2 S5 → S2: RequestVote, log ends at 3.2, term 5 ⇒ vote refused", "the main event");
      expect(visibleTexts(`${firstFunction} .line.failed`),
        "↩guard request.last >= last else { return refusal } guard failed", "guard");
      expect(visibleTexts(`${firstFunction} .remark.failed`).includes("may lack a committed entry, and would"),
        true, "its comment");
      expect(visibleTexts(`${firstFunction} .line.skipped code`).split(" | ")[0],
        "vote = candidate", "the line after it");
      expect(box(".code").left >= box(".stage").right, true, "the code is beside the picture");
      const values = visibleTexts(".values dl > div");
      expect(/request.last 3.2 . term 4 → 5 . vote S1 → nil .* last 4.4/.test(values), true, values);
      expect(visibleTexts(".code-moment").includes("the end of the step"), true, "the remark on the picture");
      click("[name=later]");
      click("[name=later]");
      expect(text(".caption"), "S5 → S4: RequestVote, log ends at 3.2, term 5", "the picture's event");
      expect(text(".code h2"), `On S4 ${text(".caption")} ⇒ vote granted`, "the code's event");
      expect(/step=7&code=on&event=\\d+$/.test(location.hash), true, location.hash);
      for (const number of [6, 5, 4]) {
        press("ArrowLeft");
        await step(number);
      }
      expect(text(`${firstFunction} code`), "Replication.commitIndex", "the function that decided");
      expect(visibleTexts(`${firstFunction} .line.failed strong`), "guard failed for some values", "the guard");
      expect(visibleTexts(`${firstFunction} s`).includes("replicas.insert"), true, "no follower is counted");
      expect(text(".values").includes("matchIndex [S2: 0 → 3, S3: 3, S4: 0, S5: 0]"), true, text(".values"));
      expect(visibleTexts(".values td"),
        "4 | 4, current | S1: no quorum (1 of 5) | 3 pay | 2, not current | S1 S2 S3: a quorum (3 of 5)", "replicas");
      expect(visibleTexts(".others .line"), "", "the other functions are folded");
      click(".code-toggle button");
      expect(`${visibleTexts(".line")} ${location.hash}`, " #scenario=2-figure-8&step=4", "after hiding the code");
      """
    #expect(try run(steps, link: "#scenario=2-figure-8&step=7") == "passed")
  }

  @Test("a link to a function opens a step that executes it, with the code below the picture on a phone")
  func links() throws {
    let steps = """
      expect(`${text(".count")} ${text(`${firstFunction} code`)}`, "Step 4 of 8 Replication.commitIndex", "the step");
      expect(box(".code").top >= box(".stage").bottom, true, "the code is below the picture");
      expect(document.documentElement.scrollWidth <= innerWidth, true, "the page fits");
      location.hash = "#scenario=2-figure-8&code=Log.gone";
      await step(1);
      expect(text(".notice"), "This scenario does not execute Log.gone.", "the notice");
      """
    #expect(try run(steps, link: "#scenario=2-figure-8&code=Replication.commitIndex", window: "500,900") == "passed")
  }

  @Test("a step opens at the change that it narrates, and marks a failed guard only where that explains it")
  func steps() throws {
    let steps = """
      const expected = {
        "1-even-partition 4": ["Election.count", "role .candidate(votes: [S1, S2]) → .leader", 0],
        "2-figure-7 5": ["Log.store", "last 6.11 → 8.11", 0],
        "2-figure-8 5": ["Log.store", "entries [1.1, 2.2, 2.3 pay] → [1.1, 3.2]", 0],
        "2-figure-8-without-the-rule 7": ["Log.store", "last 2.3 → 3.2", 0],
        "2-two-leaders 4": ["Log.store", "1.2 old] → [1.1, 2.2]", 0],
        "2-crash-after-commit 4": ["Election.receiveRequestVote", "request.last 1.1", 1],
        "5-joint-consensus 3": ["Replication.commitIndex", "no quorum (2 of 4, 2 of 3)", 0],
        "9-takeover 4": ["NodeState.admit", "epoch 1", 1],
        "10-move 5": ["ShardSlot.freeze", "shard 1 serving → frozen", 0],
        "1-election 5": ["ClassroomServer.requestVote", "votedFor S1", 1],
        "2-repair 6": ["ClassroomServer.appendEntries", "log [1.1, 2.2, 2.3, 2.4] → [1.1, 3.2, 3.3]", 0],
        "3-figure-8 4": ["ClassroomServer.advanceCommitIndex", "currentTerm 4", 1],
      };
      for (const { name, steps } of JSON.parse(text("#servers")).stories.map(file => new Story(file))) {
        for (const [index, { functionName }] of steps.entries()) {
          const label = `${name} ${index + 1}`;
          const [deciding = functionName, value = "", failures] = expected[label] ?? [];
          if (!deciding) continue;
          delete expected[label];
          location.hash = `#scenario=${name}&step=${index + 1}&code=on&pending`;
          await ready(() => !location.hash.endsWith("pending"));
          expect(visibleTexts(".function > summary code"), deciding, label);
          expect(text(".values").includes(value), true, `${label}: ${text(".values")}`);
          if (value) expect(count(".line.failed"), failures, `${label}, failed guards`);
        }
      }
      expect(Object.keys(expected).join(), "", "steps that do not exist");
      """
    let sources = TokenizedFiles(in: .repository)
    let scenarios = try ScenarioFile.allWithCode(of: .repository).map { file in
      var file = file
      file.recording = try file.code(in: .repository, sources)?.annotatedRecording()
      return file
    }
    let content = try Playgrounds(.story, stories: scenarios).content
    let options = ["--force-prefers-reduced-motion"]
    #expect(try #require(Browser.installed).run(Self.helpers + steps, content, options: options) == "passed")
  }

  @Test("the cluster, its controls and the line that decided are in view in a low window")
  func lowWindow() throws {
    let steps = """
      expect(box(".stage").width > 280 && box(".controls").bottom < innerHeight, true, "the cluster");
      const line = [...document.querySelectorAll(".line.ran")].find(row => row.textContent.includes("removeSubrange"));
      expect(line.getBoundingClientRect().bottom < Math.min(innerHeight, box(".functions").bottom), true, "the line");
      """
    #expect(try run(steps, link: "#scenario=2-figure-8&step=5&code=on", window: "1280,690") == "passed")
  }

  @Test("a failing run opens with the code of the offending event, and reports when a handler did not return")
  func failure() throws {
    let lines = try #require(scenario("2-lying-server", warning: nil).recording).lines.filter { $0.hasPrefix("{") }
    let browser = try #require(Browser.installed)
    func run(_ steps: String, _ lines: some Sequence<Substring>, link: String = "") throws -> String {
      try browser.run(
        steps, .run(lines.joined(separator: "\n")), link: link, options: ["--force-prefers-reduced-motion"])
    }
    let steps = """
      expect(text(".code h2").startsWith("On S3 S1 → S3: vote granted, term 3"), true, text(".code h2"));
      expect(document.querySelector(".code-toggle").hidden && count(".line.ran") > 0, true, "the code is shown");
      expect(text(".values").includes("reply.granted true"), true, text(".values"));
      click("[name=previous]");
      click("[name=previous]");
      expect(text(".code h2").includes(text(".caption")), true, "an earlier event");
      """
    #expect(try run(steps, lines) == "passed")
    let lastExecutedRecord = try #require(lines.lastIndex { $0.hasPrefix("{\"is\":\"executed\"") })
    let trapSteps = "expect(text('.functions').startsWith('The code did not return'), true, text('.functions'));"
    #expect(try run(trapSteps, lines[..<lastExecutedRecord], link: "#event=9999") == "passed")
  }

  @Test("a message that a test injected has its values too")
  func injectedMessage() throws {
    let recording = try #require(scenario("1-split-vote", warning: nil).recording)
    let injected = """
      {"is":"receive","by":"S1","from":"S2","term":5,"text":"RequestVote","kind":"RequestVote",\
      "fields":{"lastLogTerm":3,"lastLogIndex":2}}
      """
    let lines = recording.lines.filter { $0.hasPrefix("{") } + [injected[...]]
    let steps = "expect(text('.values').includes('request.term 5request.last 3.2'), true, text('.values'));"
    let browser = try #require(Browser.installed)
    #expect(try browser.run(steps, .run(lines.joined(separator: "\n")), link: "#event=9999") == "passed")
  }
}
