import TestTraits
import Testing

/// What the default view shows of each lesson's subject.
///
/// `openStep` opens a step of a scenario, and `shown` returns the visible texts that match a selector. In `logs`, an
/// entry with a plus is committed, and with a star its server knows that.
@Suite("The lessons' pictures", .deadline, .browser)
struct SubjectPageTests {
  @Test("an entry is appended, committed, known to be committed and applied, and only then is its client answered")
  func commitment() throws {
    try runScenarioSteps(
      """
      await openStep("2-late-reply", 3);
      expect(logs(), "1* 1+ 1 / 1* 1+ / 1+", "the logs before the reply");
      expect(count(".requests .waiting"), 2, "waiting clients");
      await openStep("2-late-reply", 4);
      expect(`${logs()}, ${count(".log .applied")}`, "1* 1* 1 / 1* 1+ / 1+, 3", "the logs after the reply");
      expect(`${count(".requests .answered")} ${count(".requests .waiting")}`, "1 1", "the clients");
      await openStep("2-two-leaders", 3);
      expect(shown(".requests tr:first-of-type"), "client old S1 has appended it; no answer yet", "an isolated leader");
      await openStep("2-two-leaders", 4);
      expect(shown(".requests .failed"), "not done: another entry replaced it", "its client");
      await openStep("2-crash-after-commit", 6);
      expect(logs().split(" / ")[0], "1+ 1+", "a restarted server's log");
      await openStep("5-replace-server", 3);
      expect(logs(), "1* 1* 1 / 1* 1* / 1+ / 1* 1* 1", "an entry that only the new voters have acknowledged");
      """)
  }

  @Test("lessons 1 to 5 show votes, the leader's indexes, disks, snapshots and quorums")
  func core() throws {
    try runScenarioSteps(
      """
      await openStep("1-split-vote", 4);
      expect(shown(".follower .label") + count(".logs"), "voted for S1 | voted for S40", "votes and no logs");
      await openStep("2-late-reply", 4);
      const columns = query => [...document.querySelectorAll(query)].map(node => node.parentNode.cellIndex).join();
      expect(`${columns(".log .matchIndex")} ${columns(".log .nextIndex")}`, "2,1 4,4", "the markers' columns");
      await openStep("3-torn-write", 3);
      expect(`${shown(".forgotten")}: ${shown("tr .unsynced")}`, "memory is lost: x", "the crashed server");
      await openStep("3-torn-write", 4);
      expect(`${shown("tr .lost")} ${count("tr .unsynced")}`, "x 0", "the lost write");
      await openStep("3-torn-write", 5);
      expect(`${count("tr .lost")} ${count("tr .synced")} ${count(".matchIndex")}`, "0 9 0", "the repaired disks");
      await openStep("4-slow-snapshot", 3);
      expect(`${shown(".snapshot")}; ${shown(".span")}; ${shown(".flight text")}`,
        "snapshot through index 4, term 1; receiving a snapshot 16 bytes so far; bytes 16–32", "the transfer");
      await openStep("4-slow-snapshot", 4);
      expect(`${count(".snapshot")} ${count(".span")}`, "2 0", "the installed snapshot");
      await openStep("5-joint-consensus", 3);
      expect(shown(".quorums :is(th, td:last-child)"),
        "old voters | 2 of 4: no majority | new voters | 2 of 3: a majority", "the quorums");
      await openStep("5-joint-consensus", 5);
      expect(shown(".log:nth-of-type(2) small"), "config | old+new | new", "the configurations");
      await openStep("5-disruptive-server", 1);
      expect(count(".quorums"), 0, "the quorum of a cluster that never changes");
      """)
  }

  @Test("lessons 6 to 9 show values and sessions, pre-candidates and transfers, reads and leases, and writers")
  func extensions() throws {
    try runScenarioSteps(
      """
      await openStep("6-lost-response", 6);
      expect(shown(".log:nth-of-type(3) small"),
        'config | #1 open | #2 put a "x" | #3 append a "y" | no-op | #3 append a "y"', "the log");
      expect(shown(".states tr:nth-of-type(3) td"), "xy | session 2: last request #3, done", "the state machine");
      await openStep("7-constrained-election", 3);
      expect(shown(".pre-candidate .label"), `${"pre-candidate 2/5 | ".repeat(3)}pre-candidate 1/5`, "pre-candidates");
      await openStep("7-constrained-election", 5);
      expect(count(".pre-candidate"), 0, "pre-candidates after the election");
      await openStep("7-transfer", 2);
      expect(shown(".learner .label") + logs().split(" / ")[3], "learner1* 1*", "the learner");
      await openStep("7-transfer", 4);
      expect(`${count(".transfer")} ${shown(".flight text")}`, "1 TimeoutNow", "the transfer");
      await openStep("7-transfer", 6);
      expect(count(".transfer"), 0, "the transfer after its end");
      await openStep("8-lease", 3);
      expect(shown(".states tr:nth-of-type(2) td"), "one | – | 50 ms left | –", "the leader with a lease");
      expect(shown("[data-part='S2:promise']"), "no vote for 105 ms", "a follower's promise");
      await openStep("8-lease", 4);
      expect(shown(".states tr:nth-of-type(2) td"), "one | C2’s #3 | none | –", "the leader without one");
      await openStep("8-lease", 5);
      expect(shown(".requests td:last-child"), 'the value "one" | the value "one" | redirect, leader unknown', "reads");
      await openStep("9-takeover", 2);
      expect(shown(".client-node .label"), "writer, epoch 1", "the first writer");
      await openStep("9-takeover", 7);
      expect(shown(".client-node .label"), "fenced, epoch 1 | writer, epoch 2", "the second writer");
      expect(shown(".spans:last-of-type .span"), "segment 1 finalized | segment 3 open", "the segments");
      """)
  }

  @Test("lesson 10 shows the maps, and a shard that is frozen, installed and deleted")
  func shards() throws {
    try runScenarioSteps(
      """
      // One character per shard: # if its cell is filled, / if it is striped (frozen), and . if it is empty.
      const cells = group => [...document.querySelectorAll(`.raft-group:nth-of-type(${group}) .debugging .cell`)]
        .map(cell => cell.matches(".filled") ? "#" : cell.matches(".striped") ? "/" : ".").join("");
      const slots = () => `${cells(2)} ${cells(3)}`;
      await openStep("10-move", 4);
      expect(shown(".raft-group:first-of-type .cells-label"), "current: map 2 | pending: map 3", "the maps");
      expect(cells(1), "############.#..........", "the shard that the pending map moves");
      await openStep("10-move", 6);
      expect(slots(), "#/####...... ......######", "the frozen shard");
      expect(`${shown(".flight text")}, ${count(".flight .refusal")}`, "Install 1 | wrong group, 1", "the messages");
      expect(shown(".states [data-part]"), "frozen | xy | call 2.2: done | absent | – | –", "the shard's contents");
      expect(shown(".cluster .cell .note") + shown(".logs"), "G1 | G2 | v3 | ", "only the moving shard, and no logs");
      await openStep("10-move", 7);
      expect(slots(), "#/####...... .#....######", "the installed shard");
      await openStep("10-move", 9);
      expect(`${slots()} ${cells(1).length}`, "#.####...... .#....###### 12", "the finished move");
      expect(shown(".states [data-part]"), "absent | – | – | serving | xy | call 2.2: done", "the moved contents");
      click("[name=expert]");
      expect(shown(".log small").includes('append a "y" | freeze 1 | delete 1'), true, "the old owner's log");
      await openStep("10-copy-and-switch", 5);
      expect(slots(), "######...... .#....######", "a shard with two owners");
      expect(shown(":is([data-client=C1], [data-client=C2]) .label"), "map 2: G1 | map 3: G2", "the clients' maps");
      """)
  }

  @Test("a wrong result is never shown as a success, and a read that may be stale is labelled instead of reported")
  func wrongResults() throws {
    try runScenarioSteps(
      """
      for (const name of ["8-unequal-clocks", "10-copy-and-switch"]) {
        await openStep(name, 4);
        expect(shown(".verdict, .call-timeline"), "", `${name} before the read`);
        await openStep(name, 5);
        expect(shown(".verdict strong, .conflict, .answered"),
          'Linearizability | C1 put a "new" ✗ | C2 get a → "old" ✗', name);
        const [write, read] = [...document.querySelectorAll(".conflict .bar")].map(bar => bar.getBoundingClientRect());
        expect(write.width > 0 && write.right < read.left, true, "the write ends before the read begins");
      }
      await openStep("8-stale-read", 5);
      expect(shown(".verdict, .stale, .waiting"), 'the value "old" (allowed to be stale) | no answer yet', "the reads");
      await openStep("2-lying-server", 4);
      expect(shown(".requests .failed"), "answered as done, but the leader S3 lacks it", "a lost proposal");
      """)
  }

  @Test("a server with leader stickiness has a lock icon, and the caption explains why it ignores a candidate")
  func stickiness() throws {
    try runScenarioSteps(
      """
      await openStep("5-disruptive-server", 3);
      expect(shown(".sticky .name"), "S2", "sticky followers");
      expect(/S2 ignores the RequestVote.*stickiness/.test(text(".caption")), true, text(".caption"));
      await openStep("8-unequal-clocks", 2);
      expect(count(".sticky"), 0, "sticky followers after their timers have expired");
      """)
  }

  @Test("a paused message points to its receiver, and has labelled fields")
  func messages() throws {
    try runScenarioSteps(
      """
      for (const [step, part, direction] of [[5, "S2>C2", -1], [6, "C2>S2", 1]]) {
        await openStep("9-takeover", step);
        const arrowhead = document.querySelector(`[data-part="${part}"] .arrowhead`);
        expect(isDisplayed(arrowhead) && Math.sign(arrowhead.getScreenCTM().a), direction, part);
      }
      expect(count(".cluster .link"), 6, "the links of two writers");
      await openStep("3-torn-write", 2);
      click("[data-message]");
      expect(shown(".inspector :is(strong, dl)"), "S1 → S2: AppendEntries | "
        + "term 1 prevLogTerm 1 prevLogIndex 1 entries x (term 1) leaderCommit 1", "the fields");
      """)
  }

  @Test("on a phone, a step's text, the logs and the picture fit on one screen")
  func phone() throws {
    try runScenarioSteps(
      """
      await openStep("2-figure-8", 5);
      const box = query => document.querySelector(query).getBoundingClientRect();
      expect(innerWidth < 760 && box(".logs").bottom < 664, true, `the logs at ${innerWidth} px`);
      click("[name=again]");
      await wait(1);
      expect(scrollY > 0 && box(".stage").top < 500, true, `the picture at ${box(".stage").top} after a click`);
      """, options: ["--window-size=390,664"])
  }
}
