import Course
import Foundation
import KeyValue
import LessonPlaygrounds
import Playground
import Simulator
import Synchronization
import TestTraits
import Testing

/// The page that `lab play 6 --reference` generates. It takes a minute to build, so RAFTLABS_PLAY_PAGE has to name it.
private let generatedPage = ProcessInfo.processInfo.environment["RAFTLABS_PLAY_PAGE"].map { URL(fileURLWithPath: $0) }

/// A page in which servers run.
@Suite(
  "The browser playground", .deadline,
  .browser,
  .enabled(if: generatedPage != nil, "RAFTLABS_PLAY_PAGE names no page of lesson 6"))
struct PlayPageTests {
  /// `runCommand` clicks a button and waits for its playground command, which the page keeps in `data-order`. `action`
  /// finds a button in the menu of a server or message, and `act` clicks it.
  private static let helpers = """
    const runCommand = async selector => {
      const oldHash = location.hash;
      click(selector);
      await ready(() => location.hash !== oldHash);
      await finished();
    };
    const action = (target, label) => {
      click(target.startsWith("S") ? `[data-server=${target}]` : `[data-message="${target}"]`);
      return [...document.querySelectorAll(".inspector button")].find(button => button.textContent === label);
    };
    const act = (target, label) => runCommand(`.inspector [data-order="${action(target, label).dataset.order}"]`);
    const deliverAll = () => runCommand("[data-order='deliver all']");
    const open = async name => {
      const menu = document.querySelector("[name=scene]");
      menu.value = `scenario=${name}`;
      menu.dispatchEvent(new Event("change"));
      await ready(() => !document.querySelector(".narration").hidden);
    };

    """

  /// The link to five servers that have just started. A link opens paused.
  private static let startedLink = "#run=6.5.1;start%20all"

  /// Opens the page, and expects that the steps pass.
  private func runSteps(_ steps: String, link: String = startedLink) throws {
    let outcome = try #require(Browser.installed).run(Self.helpers + steps, in: #require(generatedPage), link: link)
    #expect(outcome == "passed")
  }

  @Test("a run in the browser is identical to the native run")
  func sameRun() throws {
    let commands = [("start all", 1), ("step", 3000), ("put S1 x", 1), ("crash S1", 1), ("step", 3000)]
    let buffer = RecordingBuffer()
    let recording = Recording(servers: 5) { line in buffer.bytes.withLock { $0 += line } }
    var playground = Playground<KeyValueServer>.ofLesson(
      servers: 5, seed: 7, trace: Trace(recording, servers: 5))
    for (command, times) in commands { playground.execute(command, times: times) }
    let bytes = buffer.bytes.withLock { $0 }
    let digest = bytes.reduce(0) { (digest: UInt32, byte) in digest &* 31 &+ UInt32(byte) }

    let steps = """
      const { module } = JSON.parse(text("script[type='application/json']"));
      const servers = await Servers.load(module);
      let run = await servers.begin(7, 5, 6);
      for (const [command, times] of \(commands.map { [$0.0, "\($0.1)"] })) {
        // `obey` executes a command, and returns how often it ran and the new lines of the recording.
        run += servers.obey(command, Number(times))[1];
      }
      const bytes = new TextEncoder().encode(run);
      expect(bytes.length, \(bytes.count), "bytes of the recording");
      expect(bytes.reduce((digest, byte) => (Math.imul(digest, 31) + byte) >>> 0, 0), \(digest), "its digest");
      """
    try runSteps("await inRealTime(async () => { \(steps) });")
  }

  @Test("the cluster runs by itself, and replaces a leader that the user crashes")
  func freePlay() throws {
    let steps = """
      const leader = async () => {
        for (let time = 0; !count(".server.leader"); time += 1) {
          expect(time < 100, true, "a leader is elected");
          await wait(500);
        }
        return document.querySelector(".server.leader").dataset.server;
      };
      const first = await leader();
      action(first, "Crash").click();
      await ready(() => count(".server.down"));
      expect(await leader() !== first, true, "another leader");
      expect(count("[name=branch] option"), 1, "branches");
      """
    try runSteps(steps, link: "")
  }

  /// A branch is an alternative continuation of the run from an earlier event.
  @Test("a user crashes a leader, goes back and starts another branch")
  func branches() throws {
    let steps = """
      await act("S1", "Time out");
      await deliverAll();
      expect(count("[data-server=S1].leader"), 1, "S1 leads");
      const buttonBounds = () => JSON.stringify(action("S1", "Isolate").getBoundingClientRect());
      const oldBounds = buttonBounds();
      click(".inspector .close");
      await act("S1", "Crash");
      expect(buttonBounds(), oldBounds, "the position of a button");
      press("ArrowLeft");
      await act("S1", "Isolate");
      expect(`${count(".server.down")} ${count(".broken.link:not(.legend *)")}`, "0 4", "crashes and cut links");
      expect(count("[name=branch] option"), 2, "branches");
      """
    try runSteps(steps)
  }

  @Test("an action does not undo the previous one, even if that has not appeared yet")
  func quickActions() throws {
    let steps = """
      for (const name of ["S1", "S2"]) {
        const oldHash = location.hash;
        action(name, "Crash").click();
        await ready(() => location.hash !== oldHash);
      }
      await finished();
      expect(count(".server.down"), 2, "crashed servers");
      """
    try runSteps(steps)
  }

  @Test("the tap that opens a menu does not choose the action under it")
  func tap() throws {
    let steps = """
      const tap = (down, up) => {
        document.querySelector(down).dispatchEvent(new PointerEvent("pointerdown", { bubbles: true }));
        document.querySelector(up).dispatchEvent(new MouseEvent("click", { bubbles: true, detail: 1 }));
      };
      const crash = "[data-order='crash S1']";
      tap("[data-server=S1]", crash);
      expect(count(crash), 1, "the open menu");
      tap(crash, crash);
      await finished();
      expect(count(".server.down"), 1, "crashed servers");
      """
    try runSteps(steps)
  }

  @Test("the browser's Back and Forward buttons undo and redo an action")
  func history() throws {
    let steps = """
      const entries = history.length;
      await act("S2", "Crash");
      expect(history.length, entries + 1, "history entries");
      history.back();
      await ready(() => count(".server.down") === 0);
      history.forward();
      await ready(() => count(".server.down") === 1);
      """
    try runSteps(steps)
  }

  @Test("a user can act between the events of one command")
  func actsBetweenEvents() throws {
    let steps = """
      await act("S1", "Time out");
      await deliverAll();
      for (const time of [1, 2, 3]) press("ArrowLeft");
      const { value } = document.querySelector("[name=time]");
      const event = text(".panel h2");
      await act("S2", "Crash");
      expect(document.querySelector("[name=time]").max, String(Number(value) + 1), "events after the crash");
      press("ArrowLeft");
      expect(text(".panel h2"), event, "the event before the crash");
      """
    try runSteps(steps)
  }

  /// A checkpoint is a saved state of the simulation. A `Play` is a run that the user controls.
  @Test("going back from a checkpoint gives the same run as replaying from the start")
  func checkpoints() throws {
    let steps = """
      const servers = await Servers.load(JSON.parse(text("script[type='application/json']")).module);
      const outcomes = [];
      for (const keepsCheckpoints of [true, false]) {
        const play = new Play(servers, { lesson: 6, count: 3, seed: "18446744073709551615" });
        await play.begin([{ order: "start all", times: 1 }]);
        // `give` executes a command.
        for (let step = 0; step < 700; step += 1) play.give(step === 300 ? "put S1 x" : "step");
        expect(play.checkpoints.length, 3, "checkpoints");
        if (!keepsCheckpoints) play.checkpoints = [];
        await play.goBack(500);
        play.give("run 200");
        outcomes.push(play.link + JSON.stringify(play.run.events));
      }
      expect(outcomes[0] === outcomes[1], true, "the runs are the same");
      expect(Play.parse(outcomes[0]).seed, "18446744073709551615", "the seed in the link");
      """
    try runSteps("await inRealTime(async () => { \(steps) });")
  }

  @Test("a reader can take over in a scenario, return to it, and follow it to its end")
  func takeOverScenario() throws {
    let steps = """
      await open("6-lost-response");
      await finished();
      await act("S2", "Crash");
      expect(text(".text p").startsWith("You have taken over"), true, "the narration");
      await runCommand("[name=again]");
      expect(count(".server.down"), 0, "crashed servers after the return");
      for (const step of [2, 3, 4, 5, 6, 7]) await runCommand("[name=goOn]");
      expect(`${count("[data-server=S1].down")} ${count("[data-server=S2].leader")}`, "1 1", "the end");
      expect(text(".notice"), "", "problems");
      """
    try runSteps(steps)
  }

  @Test("several servers can be isolated in succession")
  func isolatesServers() throws {
    let steps = """
      await act("S1", "Isolate");
      await act("S2", "Isolate");
      expect(`${count(".group")} ${action("S1", "Isolate").disabled}`, "3 true", "groups, and another cut of S1");
      click(".inspector .close");
      await act("S1", "Reconnect");
      expect(count(".broken.link:not(.legend *)"), 3, "cut links");
      """
    try runSteps(steps)
  }

  @Test("a duplicated message stays in flight, and a dropped one does not arrive")
  func messages() throws {
    let steps = """
      await act("S1", "Time out");
      const [one, other] = [...document.querySelectorAll("[data-message]")].map(node => node.dataset.message);
      for (const time of [1, 2]) await act(one, "Duplicate");
      await act(one, "Deliver now");
      expect(count(`[data-message="${one}"]`), 0, "the message after its arrival");
      await act(other, "Drop");
      const terms = [...document.querySelectorAll(".server .term")].map(term => term.textContent.at(-1)).join("");
      expect(text(".caption"), "S1’s message to S3 (RequestVote, log ends at 0.0, term 1) is dropped", "the caption");
      expect(terms, "11000", "the terms");
      """
    try runSteps(steps)
  }

  @Test("time can be advanced repeatedly, and playback stops when all servers are down")
  func time() throws {
    let steps = """
      for (const time of [1, 2, 3, 4]) await runCommand("[data-order='run 100']");
      expect(`${text(".clock")}, ${count("[name=branch] option")}`, "400 ms, 1", "the time and the branches");
      for (const name of ["S1", "S2", "S3", "S4", "S5"]) await act(name, "Crash");
      press(" ");
      await wait(30_000);
      expect(count(".playing"), 0, "playback after the end");
      """
    try runSteps(steps)
  }

  @Test("a link to a run of another lesson is reported")
  func otherLessonLink() throws {
    let steps = #"expect(text(".notice").includes("lesson 1") && count(".server"), 5, "servers")"#
    try runSteps(steps, link: "#run=1.3.1;start%20all")
  }

  @Test("pasting a link into an open page loads its run")
  func pastedLink() throws {
    let steps = """
      location.hash = "#run=6.3.9;start%20all";
      await ready(() => count(".server") === 3);
      """
    try runSteps(steps)
  }

  @Test("a link restores the run that it encodes")
  func link() throws {
    let steps = """
      expect(document.querySelectorAll(".servers tbody tr").length, 3, "servers");
      expect(text(".role.down"), "down", "the state of S2");
      expect(text(".notice").endsWith("not possible: crash S9."), true, "the skipped command");
      """
    try runSteps(steps, link: "#run=6.3.9;start%20all;40;crash%20S2;crash%20S9")
  }

  private final class RecordingBuffer: Sendable { let bytes = Mutex<[UInt8]>([]) }
}
