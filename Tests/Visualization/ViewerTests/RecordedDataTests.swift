import Course
import CourseTestSupport
import LessonPlaygrounds
import TestTraits
import Testing

/// The viewer draws a recording's data, and parses descriptions only if an old recording has nothing else.
@Suite("The data in recordings", .deadline, .browser)
struct RecordedDataTests {
  /// `viewModel` returns what the viewer derives from a recording, after `edit` has changed each of its lines.
  /// `lookOf` returns how a message is drawn, and `stories` are the scenarios.
  private static let helpers = #"""
    const viewModel = (recording, edit) => {
      const lines = recording.split("> rewind")[0].split("\n").filter(line => line.startsWith("{")).map(JSON.parse);
      lines.forEach(edit);
      const run = new Run(lines.map(line => JSON.stringify(line)).join("\n"));
      const labels = run.events.map(({ number: event }) => {
        const state = run.worldAfter(event);
        return [...state.servers.values()].map(server =>
          [serverLabel(server, { run, event, state }), server.incoming, server.entries.map(entry => entry.slice(2))]);
      });
      const messages = [...run.messages.values()].map(message => [lookOf(message, run), messageName(message)]
        .concat(message.term === undefined ? [] : Object.entries(message.fields).sort()));
      const calls = run.requests.calls.map(call => [call.text, call.statuses]);
      return JSON.stringify([labels, messages, calls, [...run.commitment.events]]);
    };
    const { stories } = JSON.parse(text("#servers"));

    """#

  @Test("no picture depends on the wording of a description")
  func ignoresText() throws {
    try runScenarioSteps(
      Self.helpers + """
        const rewordDescriptions = line => {
          for (const name of ["text", "configuration"]) if (name in line) line[name] = "refused, conflict";
          for (const entry of line.added ?? []) entry[1] = `configuration and ${entry[1]}`;
        };
        const withoutPrefix = json => json.replaceAll("configuration and ", "");
        for (const { path, recording } of stories) {
          const reworded = withoutPrefix(viewModel(recording, rewordDescriptions));
          expect(reworded === viewModel(recording, () => {}), true, path);
        }
        """)
  }

  @Test("the viewer derives the same data from an old recording's descriptions as a new recording states")
  func parsesDescriptions() throws {
    try runScenarioSteps(
      Self.helpers + """
        const names = ["structured", "kind", "fields", "label", "refusal", "contents", "voters", "learners"];
        const strip = line => names.forEach(name => delete line[name]);
        for (const { path, recording } of stories.filter(story => !story.recording.includes('"is":"call"'))) {
          expect(viewModel(recording, strip) === viewModel(recording, () => {}), true, path);
        }
        """)
  }

  @Test("a value that reads like a refusal is not drawn as one", arguments: [(8, "S1"), (10, "C1 a")])
  func values(lesson: Int, target: String) throws {
    let start = lesson == 10 ? ["bootstrap S1"] : ["start all", "fire S1 election", "deliver all"]
    let calls = ["conflict", "refused", "redirect"].flatMap { ["put \(target) \($0)", "get \(target)", "run 200"] }
    let script = "Lesson \(lesson), 3 servers, seed 1.\n```\n\((start + calls).map { "> \($0)\n" }.joined())```"
    let lines = try #require(NarratedScenario(script)).run().recording.split(separator: "\n").filter {
      $0.hasPrefix("{")
    }
    let steps = """
      const run = new Run(text("#run"));
      const appearances = [...run.messages.values()].map(message => lookOf(message, run));
      expect(appearances.some(appearance => appearance.label === '"conflict"'), true, "the value on a response");
      expect(appearances.some(appearance => appearance.isRefusal), false, "a refusal");
      press("End");
      expect(count(".requests .answered"), 3, "answered calls");
      """
    let outcome = try #require(Browser.installed).run(steps, .run(lines.joined(separator: "\n")))
    #expect(outcome == "passed")
  }

  @Test(
    "a recording of course version 4 opens with its labels and results",
    arguments: [
      ("7-transfer", "TimeoutNow", "answered,answered,failed"), ("8-lease", "get a", "answered,answered,failed"),
      ("10-copy-and-switch", "Install 1", "answered,answered,answered"),
    ])
  func oldRecording(name: String, label: String, results: String) throws {
    let recording = try Checkout.repository.text(of: "Tests/Visualization/ViewerTests/Fixtures/\(name)-4.jsonl")
    let steps = """
      const run = new Run(text("#run"));
      expect([...run.messages.values()].some(message => lookOf(message, run).label === "\(label)"), true, "the label");
      expect(run.kinds.has("Message"), false, "an unknown message");
      press("End");
      const results = [...document.querySelectorAll(".requests td:last-child")].map(cell => cell.className);
      expect(results.join(), "\(results)", "the last results");
      """
    #expect(try #require(Browser.installed).run(steps, .run(recording)) == "passed")
  }
}
