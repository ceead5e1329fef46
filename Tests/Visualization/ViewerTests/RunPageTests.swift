import Checkers
import Course
import CourseTestSupport
import LessonPlaygrounds
import LogReplication
import Simulator
import Synchronization
import TestTraits
import Testing
import Vocabulary

@testable import lab

/// The page that shows a recorded run. `Browser` defines the helpers that the steps use.
@Suite("The run viewer", .deadline, .browser)
struct RunPageTests {
  /// A run in which a leader crashes, as a recording.
  private static func recording(violation: Bool = false) throws -> String {
    let lines = Mutex<[UInt8]>([])
    var trace = Trace(servers: 3)
    trace.recording = Recording(servers: 3) { line in lines.withLock { $0 += line } }
    var cluster = CheckedCluster<ReplicatingServer>(of: 3, seed: 1, trace: trace)
    try cluster.startAll()
    let leader = try cluster.awaitLeader()
    try cluster.accept([0x78], by: leader)
    try cluster.run(for: .milliseconds(30))
    try cluster.crash(leader)
    _ = try cluster.awaitLeader()
    if violation {
      cluster.trace?.recording?.fail(
        property: "Election Safety", section: "§5.2", explanation: "S1 & S2 lead <1>", causedAt: cluster.now)
    }
    return String(decoding: lines.withLock { $0 }, as: UTF8.self)
  }

  /// Opens the page of a run, and expects that the steps pass.
  private func runSteps(_ steps: String, _ recording: String, link: String = "") throws {
    try runSteps(steps, .run(recording), link: link)
  }

  private func runSteps(_ steps: String, _ content: ViewerPage.Content, link: String = "") throws {
    let outcome = try #require(Browser.installed).run(steps, content, link: link)
    #expect(outcome == "passed")
  }

  /// A `Presentation` holds the labels with which a lesson customizes the viewer.
  @Test("each Raft group has its own links and logs, and a lesson's texts stay text")
  func presentation() throws {
    let lines = Mutex<[UInt8]>([])
    let trace = Trace(Recording(servers: 5) { line in lines.withLock { $0 += line } }, servers: 5)
    var wording = Wording()
    var presentation = Presentation()
    presentation.legend = [(.timer, "<b>orders</b>"), (.cutLink, "not in this run")]
    presentation.entryLabel = { $0.content == .noop ? nil : "sale" }
    wording.presentation = presentation
    let groups = [RaftGroup([1, 2, 3], name: "<i>East"), RaftGroup([4, 5], name: "West")]
    var cluster = CheckedCluster<ReplicatingServer>(groups: groups, wording: wording, seed: 1, trace: trace)
    cluster.simulation.details = { [Presentation.Field("stock", "\($0.status.commitIndex) <sold>")] }
    try cluster.startAll()
    try cluster.commit([0], by: [4, 5])
    try cluster.run(for: .milliseconds(400))
    let steps = """
      const texts = query => [...document.querySelectorAll(query)].map(node => node.firstChild.textContent).join();
      await finished();
      expect(texts(".raft-group-name") + " " + texts(".logs caption"), "<i>East,West <i>East ,West ", "the groups");
      expect(`${count(".cluster .link")} ${count(".server.leader")}`, "4 2", "links and leaders");
      // `logs` lists each entry's term, with a plus if it is committed, and a star if its server knows that.
      expect(logs(), "1* / 1* / 1* / 2* 2* / 2* 2*", "the logs");
      expect(text(".logs:last-of-type .entry:nth-of-type(2) small"), "sale", "an entry's label");
      expect(text(".log-table .details:last-child"), "S5 stock 2 <sold>", "a server's details");
      expect(text(".legend"), "<b>orders</b>", "the legend");
      """
    try runSteps(steps, String(decoding: lines.withLock { $0 }, as: UTF8.self))
  }

  @Test(
    "a server's menu and the commands' descriptions come from the lesson",
    arguments: [
      (5, "Send a command,(Add as voter),Remove,(Replace),(Take a snapshot),S2,S3", "add S4", "to add S4"),
      (8, "Read here,Stale read here,S2,S3,C1", "append S1 x", "C1 appends “x”"),
    ])
  func actions(lesson: Int, labels: String, command: String, sentence: String) throws {
    let lines = Mutex<[UInt8]>([])
    let trace = Trace(Recording(servers: 3) { line in lines.withLock { $0 += line } }, servers: 3)
    var playground = try LessonServers(lesson: lesson).playground(servers: 3, trace: trace)
    for command in ["start all", "run 500"] { playground.execute(command) }
    let steps = """
      const recorded = new Run(text("#run"));
      const actions = serverActions("S1", recorded.latest, recorded).filter(({ label }) => !/^Fire/.test(label));
      // Parentheses mark what is disabled, or shown only in the expert view.
      const labels = actions.map(({ label, isPossible, isExpert }) => isPossible && !isExpert ? label : `(${label})`);
      expect(labels.slice(5).join().replaceAll("Cut link to ", ""), "\(labels)", "the menu");
      expect(actions.some(action => action.command.includes("{")), false, "a placeholder");
      // `Words` describes commands and events in English.
      expect(Words.command("\(command)", recorded.presentation).endsWith("\(sentence)"), true, "the description");
      """
    try runSteps(steps, String(decoding: lines.withLock { $0 }, as: UTF8.self))
  }

  @Test("a recording of another protocol that has no presentation still opens, without Raft's terminology")
  func withoutPresentation() throws {
    let recording = try Checkout.repository.text(of: "Tests/Visualization/ViewerTests/Fixtures/quorum-journal-3.jsonl")
    let steps = """
      await finished();
      expect(document.querySelector("[data-server]").getAttribute("aria-label"), "S1 epoch 2 journal node", "a node");
      expect(logs(), "1 / 1 1 / 1 1 1", "the logs");
      expect(/follower|term|vote request/.test(text(".legend") + text(".logs caption")), false, "Raft's terminology");
      """
    try runSteps(steps, recording)
  }

  @Test("the cluster view starts by itself, and the sequence diagram shows the same event")
  func animation() throws {
    let steps = """
      const timer = () => parseFloat(document.querySelector(".server .timer").getAttribute("stroke-dasharray"));
      const positions = () => [...document.querySelectorAll(".flight")].map(node => node.getAttribute("transform"));
      await wait(600);
      const full = timer();
      await wait(500);
      expect(timer() < full, true, "the election timer drains");
      while (!count(".server.candidate")) await wait(100);
      const sent = positions();
      await wait(200);
      const unmoved = positions().filter(position => sent.includes(position));
      expect(`${sent.length} ${unmoved.length}`, "2 0", "requests in flight, and those that have not moved");
      click("[data-message]");
      expect(text(".inspector").includes("RequestVote") && count(".playing") === 0, true, "the inspected message");
      click(".inspector .close");
      await finished();
      expect(`${count(".server.leader")} ${count(".server.down")}`, "1 1", "leaders and crashed servers at the end");
      expect(document.querySelector("[name=why]").checkVisibility(), false, "an expert's control");
      click("[name=expert]");
      expect(document.querySelector("[name=why]").checkVisibility(), true, "the control after the toggle");
      click("[name=sequence]");
      expect(text(".event.path:last-child .words"), text(".caption"), "the event in the diagram");
      """
    try runSteps(steps, Self.recording())
  }

  @Test("a reader can step through the events and see each server")
  func steps() throws {
    let steps = """
      expect(text(".panel h2"), "0.000 ms S1 starts", "the first event");
      press("ArrowRight");
      expect(text(".panel h2"), "0.000 ms S2 starts", "the next event");
      press("End");
      expect([...document.querySelectorAll(".servers .role")].filter(cell => cell.textContent === "leader").length, 1,
        "leaders at the end");
      expect(text(".servers .role.down"), "down", "the server that crashed");
      expect(logs().slice(0, 5), "1+ 1+", "the crashed server’s log");
      expect(document.querySelectorAll(".followers tr:last-child td").length, 2, "followers of the leader");
      """
    try runSteps(steps, Self.recording())
  }

  @Test("a reader can trace an effect back to its cause")
  func causes() throws {
    let steps = """
      press("End");
      const search = document.querySelector("[name=search]");
      search.value = "vote granted";
      search.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true }));
      expect(text(".panel h2").includes("vote granted"), true, "the event that was searched for");
      // The w key ("why") goes to the cause of the selected event.
      press("w");
      expect(text(".panel h2").includes("RequestVote"), true, "what caused the vote");
      press("w");
      expect(text(".panel h2").includes("election timer expires"), true, "what caused the request");
      expect(history.length > 2, true, "an entry in the history for each jump");
      history.back();
      await ready(() => text(".panel h2").includes("RequestVote"));
      """
    try runSteps(steps, Self.recording())
  }

  @Test("the quiz asks for a prediction and explains the answer")
  func quiz() throws {
    let steps = """
      press("End");
      const position = () => ["value", "max"].map(name => document.querySelector("[name=time]")[name]).join();
      const initialPosition = position();
      click("[name=sequence]");
      click("[name=quiz]");
      // `.story` is the panel that holds the quiz.
      expect(/for its vote in term 1. What does S. reply/.test(text(".story p")), true, "the first question");
      expect(text(".diagram").includes("vote granted"), false, "the answer in the diagram");
      document.querySelector("[data-answer='vote granted']").focus();
      click("[data-answer='vote granted']");
      expect(text("[data-answer='vote granted']"), "vote granted ✓", "the answer");
      expect(document.activeElement.textContent, "Continue", "what the next key presses");
      expect(text(".story").includes("§5.4.1"), true, "the explanation");
      for (let asked = 0; count("[data-answer=next]"); asked += 1) {
        expect(asked < 1000, true, "the quiz ends");
        click("[data-answer=next]");
        document.querySelector("[data-answer]:not([data-answer=end])")?.click();
      }
      click("[data-answer=end]");
      expect(document.querySelector(".story"), null, "the quiz");
      expect(position(), initialPosition, "the selected event and the length of the run");
      """
    try runSteps(steps, Self.recording())
  }

  @Test("an older recording's accepted proposal is shown as appended, and is answered after its commit")
  func acceptedProposal() throws {
    let recording = try Self.recording().replacing("appends the command at", with: "replies to the client: accepted at")
      .replacing(/,"structured":true|,"kind":"\w+"(,"fields":{.*?})?/, with: "")
    let steps = """
      for (press("Home"); !count(".requests"); ) press("ArrowRight");
      expect(/appends the command at/.test(text(".caption")) && count(".requests .waiting"), 1, "the proposal");
      press("End");
      expect(count(".requests .answered"), 1, "the answer");
      """
    try runSteps(steps, recording)
  }

  @Test("an entry that a sole voter loses before its sync is never shown as committed")
  func tornEntry() throws {
    let lines = Mutex<[UInt8]>([])
    let trace = Trace(Recording(servers: 1) { line in lines.withLock { $0 += line } }, servers: 1)
    var playground = try LessonServers(lesson: 3).playground(trace: trace)
    // `tear` makes S1 crash before its next sync.
    for command in ["start all", "tear S1", "propose S1 x"] { playground.execute(command) }
    let steps = """
      const recorded = new Run(text("#run"));
      const server = recorded.latest.servers.get("S1");
      const committed = server.entries.map((_, i) => recorded.commitment.includes(server, i + 1, 1000));
      expect(committed.join(), "true,false", "which entries are committed");
      """
    try runSteps(steps, String(decoding: lines.withLock { $0 }, as: UTF8.self))
  }

  @Test("there is no quiz about servers that break a rule")
  func quizOfFailure() throws {
    let steps = #"expect(count("[name=quiz][hidden]"), 1, "the hidden button");"#
    try runSteps(steps, Self.recording(violation: true))
  }

  @Test("a scenario's next command is described in plain English")
  func commands() throws {
    let steps = """
      expect(Words.command("fire S1 quorum check"), "S1’s quorum check timer expires", "a timer");
      expect(Words.command("deliver all"), "all messages are delivered", "all messages");
      expect(Words.command("lose S1 S2"), "S1’s message to S2 is lost", "one message");
      expect(Words.command("dance S1"), "dance S1", "an unknown command");
      """
    try runSteps(steps, Self.recording())
  }

  @Test("the filter selects the events that are shown")
  func filter() throws {
    let steps = """
      click("[name=sequence]");
      const menu = document.querySelector("[name=shown]");
      const countNonMatching = (choice, phrase) => {
        menu.value = choice;
        menu.dispatchEvent(new Event("change"));
        const events = [...document.querySelectorAll(".event .words")];
        expect(events.length > 0, true, `events for ${choice}`);
        return events.filter(event => !event.textContent.includes(phrase)).length;
      };
      expect(countNonMatching("S2", "S2"), 0, "events of other servers");
      expect(countNonMatching("messages RequestVote", "RequestVote"), 0, "other messages");
      expect(countNonMatching("no heartbeats", "heartbeat") > 0, true, "other events than heartbeats");
      expect(text(".diagram").includes("heartbeat"), false, "heartbeats");
      expect(text(".diagram").includes("AppendEntries matched"), true, "replies with which a leader commits");
      """
    try runSteps(steps, Self.recording())
  }

  @Test("a link opens the page at an event")
  func links() throws {
    try runSteps(
      #"expect(text(".panel h2"), "0.000 ms S3 starts", "the event")"#, Self.recording(), link: "#event=2")
  }

  @Test("a violation is reported, and the animation stops at its event")
  func violation() throws {
    let steps = """
      expect(text(".verdict"), "Election Safety (§5.2) S1 & S2 lead <1>", "the verdict");
      await finished();
      click("[name=sequence]");
      expect(text(".panel h2").includes("Election Safety (§5.2) is violated"), true, "the event");
      press("w");
      // `.departure` is the event that the diagram highlights as wrong.
      expect(document.querySelector(".departure").dataset.event, document.querySelector("[name=time]").value,
        "the event that broke the rule");
      """
    try runSteps(steps, Self.recording(violation: true))
  }

  @Test("a run that did harm opens at its first moment, marks both, and labels what the test did")
  func moments() throws {
    let lines = Mutex<[UInt8]>([])
    var trace = Trace(servers: 3)
    trace.labels = TestLabels()
    trace.recording = Recording(servers: 3) { line in lines.withLock { $0 += line } }
    var cluster = CheckedCluster<ReplicatingServer>(of: 3, seed: 1, trace: trace)
    try cluster.startAll()
    try cluster.fire(.election, of: 1)
    try cluster.inject(.requestVote(RequestVote(term: 2, last: .origin)), from: 3, to: 2)
    cluster.dropAll()
    try cluster.crash(3)
    try cluster.fire(.election, of: 2)
    try cluster.crash(1)
    trace.recording?.fail(property: "Election Safety", section: "§5.2", explanation: "Two lead.", causedAt: cluster.now)
    trace.recording?.mark(first: 5, harm: 7, explanation: "S2 voted <twice>.")
    let steps = """
      expect(text(".verdict").startsWith("First moment S2 voted <twice>.Harm Election Safety"), true, "the verdict");
      click("[name=sequence]");
      expect(text(".panel h2").endsWith("S3→S2 (written by the test)"), true, "the first event");
      expect(count(".departure"), 2, "the marked events");
      expect(text(".diagram").includes("3 messages are dropped by the test"), true, "the losses");
      click(".verdict button:last-of-type");
      expect(text(".panel h2").endsWith("S2’s election timer expires (forced by the test)"), true, "the harm");
      """
    try runSteps(steps, String(decoding: lines.withLock { $0 }, as: UTF8.self))
  }

  @Test("when two runs are compared, the first differing effect is highlighted")
  func comparison() throws {
    let lines = try Self.recording()
    let divergent = lines.replacing("vote granted", with: "vote refused", maxReplacements: 1)
    let runs = [
      ["title": "Your servers", "lines": divergent],
      ["title": "The solution", "lines": lines],
    ]
    let steps = """
      // `.remarkable` is an effect that only one of the runs has.
      const marked = [...document.querySelectorAll(".remarkable")].map(item => item.textContent.split(": ")[1]);
      expect(marked.join(" | "), "vote refused, term 1 | vote granted, term 1", "effects of one run only");
      expect(text("header p").includes("handles the same event differently"), true, "the heading");
      const difference = location.hash;
      press("End");
      click("header a");
      await ready(() => location.hash === difference && document.querySelector(".remarkable"));
      """
    try runSteps(steps, .comparison(runs.json()))
  }

  @Test("a history without servers can be viewed")
  func calls() throws {
    let recording = """
      {"is":"run","format":1,"servers":0,"order":true}
      {"is":"call","by":"C1","at":1,"text":"C1 calls: read → ?"}
      {"is":"call","by":"C2","at":2,"text":"C2 calls: write 2 → ?"}
      {"is":"return","by":"C1","at":3,"text":"C1: read → 1"}
      {"is":"violation","cause":3,"property":"Linearizability","text":"C1 reads 1.","drawing":"├──┤ read → 1"}
      """
    let steps = """
      expect(text(".panel pre"), "├──┤ read → 1", "the drawing");
      press("w");
      expect(text(".panel h2"), "3. C1: read → 1", "the answer that cannot be explained");
      press("w");
      expect(text(".panel h2"), "1. C1 calls: read → ?", "its call");
      expect(document.querySelectorAll(".calling.lane").length, 2, "clients that wait for a result");
      """
    try runSteps(steps, recording)
  }

  @Test("with many clients, only the latest get a line in the diagram, and labels stay visible")
  func manyClients() throws {
    let calls = (1...30).map { #"{"is":"call","by":"C\#($0)","at":\#($0),"text":"C\#($0) calls: read → ?"}"# }
    let recording = ([#"{"is":"run","format":1,"servers":0,"order":true}"#] + calls).joined(separator: "\n")
    let steps = """
      const names = [...document.querySelectorAll(".names span")].map(name => name.textContent);
      expect(`${names[0]} to ${names.at(-1)}`, "C7 to C30", "clients with a line");
      const { scrollWidth, clientWidth } = document.querySelector(".diagram");
      const labelX = Number(document.querySelector(".event .words").getAttribute("x"));
      expect(scrollWidth > clientWidth && scrollWidth > labelX + 200, true, "room for the labels");
      """
    try runSteps(steps, recording)
  }

  @Test("the link to a run that traps includes the steps needed to reproduce the trap")
  func trap() throws {
    let steps = """
      // The module's `obey` executes a command. This stub traps instead.
      const obey = () => { throw new Error("unreachable"); };
      const instance = { obey, memory: new WebAssembly.Memory({ initial: 1 }), fuel: { value: 1 } };
      for (const name of ["order", "recorded", "recorded_length"]) instance[name] = () => 0;
      const [times] = Object.assign(new Servers(), { instance }).obey("step", 40);
      expect(times, 40, "steps that the link asks for");
      """
    try runSteps(steps, Self.recording())
  }

  @Test("an infinite loop in a WebAssembly module is terminated")
  func fuel() throws {
    // A module whose function `run` loops forever. `withFuel` adds a counter, `fuel`, that traps when it reaches zero.
    let steps = """
      const endless = new Uint8Array([0, 0x61, 0x73, 0x6d, 1, 0, 0, 0, 1, 4, 1, 0x60, 0, 0, 3, 2, 1, 0, 6, 6, 1, 0x7f,
        1, 0x41, 0, 0x0b, 7, 7, 1, 3, 0x72, 0x75, 0x6e, 0, 0, 10, 9, 1, 7, 0, 3, 0x40, 0x0c, 0, 0x0b, 0x0b]);
      const { run, fuel } = new WebAssembly.Instance(new WebAssembly.Module(withFuel(endless))).exports;
      fuel.value = 1000;
      let ending = null;
      try { run(); } catch (error) { ending = error.constructor.name; }
      expect(ending, "RuntimeError", "how the loop ends");
      expect(fuel.value, 0, "the fuel that is left");
      """
    try runSteps(steps, Self.recording())
  }
}
