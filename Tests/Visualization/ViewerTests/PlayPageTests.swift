import Course
import Foundation
import KeyValue
import LessonPlaygrounds
import Playground
import Simulator
import Synchronization
import Testing

/// The page that `lab play 6 --reference` makes. It takes minutes to build, so RAFTLABS_PLAY_PAGE has to name it.
private let madePage = ProcessInfo.processInfo.environment["RAFTLABS_PLAY_PAGE"].map { URL(fileURLWithPath: $0) }

/// A page in which servers run.
@Suite(
  "The browser playground",
  .enabled(if: Browser.installed != nil, "no Chromium is installed"),
  .enabled(if: madePage != nil, "RAFTLABS_PLAY_PAGE names no page of lesson 6"))
struct PlayPageTests {
  /// What the steps of a test can use besides: the button of an order, which is pressed, and a scene of the menu.
  private static let helpers = """
    const order = async name => {
      const before = location.hash;
      click(`[data-order="${name}"]`);
      await ready(() => location.hash !== before);
    };
    const open = async title => {
      const menu = document.querySelector("[name=scene]");
      menu.selectedIndex = [...menu.options].findIndex(option => option.text.includes(title));
      menu.dispatchEvent(new Event("change"));
      await ready(() => document.querySelector(".story"));
    };

    """

  /// Opens the page, and expects that the steps pass.
  private func play(_ steps: String, link: String = "") throws {
    let outcome = try #require(Browser.installed).play(Self.helpers + steps, in: #require(madePage), link: link)
    #expect(outcome == "passed")
  }

  @Test("a run in the browser is identical to the native run")
  func sameRun() throws {
    let orders = [("start all", 1), ("step", 3000), ("put S1 x", 1), ("crash S1", 1), ("step", 3000)]
    let lines = Lines()
    let recording = Recording(servers: 5) { line in lines.bytes.withLock { $0 += line } }
    var playground = Playground<KeyValueServer>.ofLesson(
      servers: 5, seed: 7, trace: Trace(recording, servers: 5))
    for (order, times) in orders { playground.execute(order, times: times) }
    let bytes = lines.bytes.withLock { $0 }
    let digest = bytes.reduce(0) { (digest: UInt32, byte) in digest &* 31 &+ UInt32(byte) }

    let steps = """
      const { lessons } = JSON.parse(text("script[type='application/json']"));
      const servers = await Servers.load(lessons[0].module);
      let run = await servers.begin(7, 5);
      for (const [order, times] of \(orders.map { [$0.0, "\($0.1)"] })) run += servers.obey(order, Number(times))[1];
      const bytes = new TextEncoder().encode(run);
      expect(bytes.length, \(bytes.count), "bytes of the recording");
      expect(bytes.reduce((digest, byte) => (Math.imul(digest, 31) + byte) >>> 0, 0), \(digest), "its digest");
      """
    try play(steps)
  }

  @Test("a user crashes a leader, goes back and starts another branch")
  func branches() throws {
    let steps = """
      await order("fire S1 election");
      await order("deliver all");
      press("End");
      expect(text(".role.leader"), "leader", "the role of S1");
      const elected = location.hash;
      await order("crash S1");
      expect(text(".role.down"), "down", "the state of S1");
      press("ArrowLeft");
      await order("isolate S1");
      expect(document.querySelector(".role.down"), null, "a server that is down in the other branch");
      expect(document.querySelectorAll("[name=branch] option").length, 2, "branches");
      """
    try play(steps)
  }

  @Test("a user can act between the events of one command")
  func middle() throws {
    let steps = """
      await order("fire S1 election");
      await order("deliver all");
      press("ArrowRight");
      const { value } = document.querySelector("[name=time]");
      const event = text(".panel h2");
      await order("crash S2");
      expect(document.querySelector("[name=time]").max, String(Number(value) + 1), "events after the crash");
      press("ArrowLeft");
      expect(text(".panel h2"), event, "the event before the crash");
      """
    try play(steps)
  }

  @Test("a story can be followed to its end")
  func story() throws {
    let steps = """
      await open("A lost response");
      document.querySelector("[name=goOn]").focus();
      for (let place = 0; document.querySelector("[name=goOn]"); place += 1) {
        const before = location.hash;
        expect(document.activeElement.name, "goOn", "what the next key presses");
        click("[name=goOn]");
        await ready(() => location.hash !== before);
        if (place > 50) throw new Error("the story does not end");
      }
      press("End");
      expect(text(".role.down"), "down", "the server that crashed before it responded");
      expect(text(".event li").length > 0, true, "what the last event did");
      """
    try play(steps)
  }

  @Test("a reader can return to a story after deviating from it")
  func comeback() throws {
    let steps = """
      await open("A lost response");
      await order("crash S1");
      expect(document.querySelector("[name=goOn]"), null, "the story's next order");
      click("[name=again]");
      await ready(() => document.querySelector("[name=goOn]"));
      """
    try play(steps)
  }

  @Test("several servers can be isolated in succession")
  func links() throws {
    let steps = """
      await order("isolate S1");
      await order("isolate S2");
      expect(document.querySelector("[data-order='isolate S1']"), null, "another cut of S1");
      await order("connect S1");
      expect(document.querySelectorAll("[data-order^=connect]").length, 4, "servers with a link that is cut");
      """
    try play(steps)
  }

  @Test("a message stays in flight when a copy of it arrives")
  func copies() throws {
    let steps = """
      await order("fire S1 election");
      const copy = document.querySelector("[data-order^='copy ']").dataset.order;
      for (const time of [1, 2]) await order(copy);
      await order(copy.replace("copy", "deliver"));
      expect(document.querySelector(`[data-order="${copy}"]`), null, "the message after its arrival");
      press("ArrowLeft");
      expect(document.querySelector(`[data-order="${copy}"]`) !== null, true, "the message before its arrival");
      """
    try play(steps)
  }

  @Test("time can be advanced repeatedly, and playback stops when all servers are down")
  func time() throws {
    let steps = """
      for (const time of [1, 2, 3, 4]) await order("run 100");
      expect(document.querySelectorAll("[name=branch] option").length, 1, "branches");
      for (const name of ["S1", "S2", "S3", "S4", "S5"]) await order(`crash ${name}`);
      press(" ");
      expect(document.querySelector(".playing") !== null, true, "it plays");
      await new Promise(done => setTimeout(done, 30_000));
      expect(document.querySelector(".playing"), null, "what plays after the end");
      """
    try play(steps)
  }

  @Test("a link to a run of another lesson is ignored")
  func otherLink() throws {
    let steps = #"expect(document.querySelectorAll(".servers tbody tr").length, 5, "servers")"#
    try play(steps, link: "#run=1.3.1;start%20all")
  }

  @Test("pasting a link into an open page loads its run")
  func pastedLink() throws {
    let steps = """
      if (location.hash.startsWith("#run=6.5")) {
        location.hash = "#run=6.3.9;start%20all";
        await new Promise(() => {});
      }
      expect(document.querySelectorAll(".servers tbody tr").length, 3, "servers");
      """
    try play(steps)
  }

  @Test("a link restores the run that it encodes")
  func link() throws {
    let steps = """
      expect(document.querySelectorAll(".servers tbody tr").length, 3, "servers");
      expect(text(".role.down"), "down", "the state of S2");
      """
    try play(steps, link: "#run=6.3.9;start%20all;40;crash%20S2")
  }

  private final class Lines: Sendable { let bytes = Mutex<[UInt8]>([]) }
}
