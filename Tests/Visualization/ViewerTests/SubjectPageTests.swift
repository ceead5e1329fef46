import Course
import CourseTestSupport
import TestTraits
import Testing

/// What the default view shows of each lesson's subject.
@Suite("The lessons' pictures", .deadline, .enabled(if: Browser.installed != nil, "no Chromium is installed"))
struct SubjectPageTests {
  /// `at` opens a step of a scenario. `shown` returns the visible texts that match a selector.
  private static let helpers = """
    const at = async (name, step) => {
      location.hash = `#scenario=${name}&step=${step}`;
      await ready(() => text(".count").startsWith(`Step ${step} `)
        && document.querySelector("[name=scene]").value.endsWith(name));
    };
    const shown = query => [...document.querySelectorAll(query)].filter(node => node.checkVisibility())
      .map(node => (node.innerText ?? node.textContent).replace(/\\s+/g, " ").trim()).join(" | ");

    """

  private func play(_ steps: String, options: [String] = []) throws {
    let content = try Playgrounds(.playground, stories: StoryFile.all(of: .own), lessons: Lesson.all).content
    let outcome = try #require(Browser.installed)
      .play(Self.helpers + steps, content, options: options + ["--force-prefers-reduced-motion"])
    #expect(outcome == "passed")
  }

  @Test("an entry is appended, committed, known to be committed and applied, and only then is its client answered")
  func commitment() throws {
    try play(
      """
      await at("2-late-reply", 3);
      expect(logs(), "1* 1+ 1 / 1* 1+ / 1+", "the logs before the reply");
      expect(count(".requests .waiting"), 2, "waiting clients");
      await at("2-late-reply", 4);
      expect(`${logs()}, ${count(".log .applied")}`, "1* 1* 1 / 1* 1+ / 1+, 3", "the logs after the reply");
      expect(`${count(".requests .answered")} ${count(".requests .waiting")}`, "1 1", "the clients");
      await at("2-two-leaders", 3);
      expect(shown(".requests tr:first-of-type"), "client old S1 has appended it; no answer yet", "an isolated leader");
      await at("2-two-leaders", 4);
      expect(shown(".requests .failed"), "not done: another entry replaced it", "its client");
      await at("2-crash-after-commit", 5);
      expect(logs().split(" / ")[0], "1+ 1+", "a restarted server's log");
      await at("5-replace-server", 3);
      expect(logs(), "1* 1* 1 / 1* 1* / 1+ / 1* 1* 1", "an entry that only the new voters have acknowledged");
      """)
  }

  @Test("lessons 1 to 5 show votes, the leader's indexes, disks, snapshots and quorums")
  func core() throws {
    try play(
      """
      await at("1-split-vote", 2);
      expect(shown(".follower .label") + count(".logs"), "voted for S1 | voted for S40", "votes and no logs");
      await at("2-late-reply", 4);
      const columns = query => [...document.querySelectorAll(query)].map(node => node.parentNode.cellIndex).join();
      expect(`${columns(".log .matchIndex")} ${columns(".log .nextIndex")}`, "2,1 4,4", "the markers' columns");
      await at("3-torn-write", 3);
      expect(`${shown(".forgotten")}: ${shown("tr .unsynced")}`, "memory is lost: x", "the crashed server");
      await at("3-torn-write", 4);
      expect(`${shown("tr .lost")} ${count("tr .unsynced")}`, "x 0", "the lost write");
      await at("3-torn-write", 5);
      expect(`${count("tr .lost")} ${count("tr .synced")} ${count(".matchIndex")}`, "0 9 0", "the repaired disks");
      await at("4-slow-snapshot", 3);
      expect(`${shown(".snapshot")}; ${shown(".span")}; ${shown(".flight text")}`,
        "snapshot through index 4, term 1; receiving a snapshot 16 bytes so far; bytes 16–32", "the transfer");
      await at("4-slow-snapshot", 4);
      expect(`${count(".snapshot")} ${count(".span")}`, "2 0", "the installed snapshot");
      await at("5-joint-consensus", 2);
      expect(shown(".quorums :is(th, td:last-child)"),
        "old voters | 2 of 4: no majority | new voters | 2 of 3: a majority", "the quorums");
      await at("5-joint-consensus", 4);
      expect(shown(".log:nth-of-type(2) small"), "config | old+new | new", "the configurations");
      await at("5-disruptive-server", 1);
      expect(count(".quorums"), 0, "the quorum of a cluster that never changes");
      """)
  }

  @Test("lessons 6 to 9 show values and sessions, pre-candidates and transfers, reads and leases, and writers")
  func extensions() throws {
    try play(
      """
      await at("6-lost-response", 3);
      expect(shown(".log:nth-of-type(3) small"), "config | #1 open | #2 a=x | #3 a+=y | no-op | #3 a+=y", "the log");
      expect(shown(".states tr:nth-of-type(3) td"), "xy | session 2: last request #3, done", "the state machine");
      await at("7-constrained-election", 2);
      expect(shown(".pre-candidate .label"), `${"pre-candidate 2/5 | ".repeat(3)}pre-candidate 1/5`, "pre-candidates");
      await at("7-constrained-election", 3);
      expect(count(".pre-candidate"), 0, "pre-candidates after the election");
      await at("7-transfer", 1);
      expect(shown(".learner .label") + logs().split(" / ")[3], "learner1* 1*", "the learner");
      await at("7-transfer", 3);
      expect(`${count(".transfer")} ${shown(".flight text")}`, "1 TimeoutNow", "the transfer");
      await at("7-transfer", 4);
      expect(count(".transfer"), 0, "the transfer after its end");
      await at("8-lease", 3);
      expect(shown(".states tr:nth-of-type(2) td"), "one | – | 50 ms left", "the leader with a lease");
      await at("8-lease", 4);
      expect(shown(".states tr:nth-of-type(2) td"), "one | C2’s #3 | none", "the leader without one");
      await at("8-lease", 5);
      expect(shown(".requests td:last-child"), 'the value "one" | the value "one" | redirect, leader unknown', "reads");
      await at("9-takeover", 2);
      expect(shown(".client-node .label"), "writer, epoch 1", "the first writer");
      await at("9-takeover", 6);
      expect(shown(".client-node .label"), "fenced, epoch 1 | writer, epoch 2", "the second writer");
      expect(shown(".spans:last-of-type .span"), "segment 1 finalized | segment 3 open", "the segments");
      """)
  }

  @Test("lesson 10 shows the maps, and a shard that is frozen, installed and deleted")
  func shards() throws {
    try play(
      """
      const cells = group => [...document.querySelectorAll(`.raft-group:nth-of-type(${group}) .cell`)]
        .map(cell => cell.matches(".filled") ? "#" : cell.matches(".striped") ? "/" : ".").join("");
      const slots = () => `${cells(2)} ${cells(3)}`;
      await at("10-move", 3);
      expect(shown(".raft-group:first-of-type .cells-label"), "current: map 2 | pending: map 3", "the maps");
      expect(cells(1), "############.#..........", "the shard that the pending map moves");
      await at("10-move", 5);
      expect(slots(), "#/####...... ......######", "the frozen shard");
      expect(`${shown(".flight text")}, ${count(".flight .refusal")}`, "Install 1 | wrong group, 1", "the messages");
      await at("10-move", 6);
      expect(slots(), "#/####...... .#....######", "the installed shard");
      await at("10-move", 8);
      expect(`${slots()} ${cells(1).length}`, "#.####...... .#....###### 12", "the finished move");
      expect(shown(".log small").includes("a+=y | freeze 1 | delete 1"), true, "the old owner's log");
      await at("10-copy-and-switch", 5);
      expect(slots(), "######...... .#....######", "a shard with two owners");
      expect(shown(".requests td:last-child"), 'ok | done | the value "old"', "the lost write");
      """)
  }

  @Test("every message of every scenario has a name and labelled fields")
  func messages() throws {
    try play(
      """
      for (const file of JSON.parse(text("#servers")).stories) {
        const run = new Run(file.recording.replace(/^[#>].*\\n/gm, ""));
        for (const message of run.messages.values()) {
          expect(parseMessage(message, run.presentation).name !== "Message", true, message.text);
        }
      }
      await at("3-torn-write", 2);
      click("[data-message]");
      expect(shown(".inspector :is(strong, dl)"), "S1 → S2: AppendEntries | "
        + "term 1 entries x (term 1) prevLogTerm 1 prevLogIndex 1 leaderCommit 1", "the fields");
      """)
  }

  @Test("on a phone, a step's text, the logs and the picture fit on one screen")
  func phone() throws {
    try play(
      """
      await at("2-figure-8", 5);
      const box = query => document.querySelector(query).getBoundingClientRect();
      expect(innerWidth < 760 && box(".logs").bottom < 664, true, `the logs at ${innerWidth} px`);
      click("[name=again]");
      await wait(1);
      expect(scrollY > 0 && box(".stage").top < 500, true, `the picture at ${box(".stage").top} after a click`);
      """, options: ["--window-size=390,664"])
  }
}
