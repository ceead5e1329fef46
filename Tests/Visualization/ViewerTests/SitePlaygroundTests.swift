import TestTraits
import Testing

/// The website's playground, which has the servers of all lessons in an optimized module.
@Suite(
  "The website's playground", .deadline,
  .browser,
  .enabled(if: GeneratedSite.folder != nil, "RAFTLABS_SITE names no site"))
struct SitePlaygroundTests {
  @Test("the optimized servers reproduce every recording")
  func recordings() throws {
    try GeneratedSite.run(
      """
      await inRealTime(async () => {
        const { module, stories } = JSON.parse(text("#servers"));
        const servers = await Servers.load(module);
        // A story is a scenario. One that `isOnlyRecorded` needs other servers than its lesson's.
        for (const scenario of stories.map(file => new Story(file)).filter(scenario => !scenario.isOnlyRecorded)) {
          await servers.begin(scenario.settings.seed, scenario.settings.count, scenario.settings.lesson);
          const path = [];
          // `before` has the commands that lead to a step.
          for (const command of scenario.steps.at(-1).before) {
            path.push(command);
            // `obey` executes a command. Its second result is the new lines of the recording.
            const lines = servers.obey(command, 1)[1];
            expect(lines === scenario.recording.get(path.join(";")), true, `${scenario.name}: ${path}`);
          }
        }
      });
      """)
  }

  @Test("the history check keeps up with many queued calls, and then finds a lost write")
  func longHistory() throws {
    try GeneratedSite.run(
      """
      await inRealTime(async () => {
        const servers = await Servers.load(JSON.parse(text("#servers")).module);
        const play = new Play(servers, { lesson: 10, count: 3, seed: 1 });
        await play.begin([{ order: "bootstrap S1", times: 1 }]);
        // A `Play` is a run that the user controls. `give` executes a command, which the viewer calls an order.
        for (let call = 0; call < 120; call += 1) play.give(call % 3 ? `append C${call % 3} a x${call}` : "get C1 a");
        play.give("deliver all");
        expect(play.run.violation?.text ?? play.run.requests.open.size, 0, "pending calls");
        // `clone` copies a shard to S3 without freezing it, and `publish` makes S3 its owner.
        for (const command of ["clone S3", "publish S3", "append C1 a y", "deliver all", "get C4 a", "deliver all"]) {
          play.give(command);
        }
        expect(play.run.violation?.property, "Linearizability", "the verdict");
      });
      """)
  }

  @Test(
    "a link to a run opens with a legend, and the caption explains why a PreVote is ignored",
    arguments: [("S1", "it is the leader"), ("S2", "it may still have a leader")])
  func ignoredPreVote(receiver: String, reason: String) throws {
    let run = "7.3.1;start all;fire S1 election;deliver all;fire S3 election;deliver S3 \(receiver)"
    try GeneratedSite.run(
      """
      await ready(() => !count(".loading"));
      expect(text(".legend").includes("sticky"), true, "the legend");
      expect(text(".caption").includes("\(receiver) ignores the PreVote, because \(reason)"), true, text(".caption"));
      """, link: "#run=" + run.replacing(" ", with: "%20"))
  }

  @Test("lesson 5's playground replaces a crashed server with a spare, and makes partitions")
  func freePlay() throws {
    let steps = """
      const until = async (query, what) => {
        for (let time = 0; !count(query); time += 1) {
          expect(time < 400, true, what);
          await wait(500);
        }
      };
      const act = async (server, command) => {
        click(`[data-server=${server}]`);
        const button = document.querySelector(`.inspector [data-order^="${command}"]`);
        expect(button.checkVisibility() && !button.disabled, true, command);
        button.click();
        await ready(() => location.hash.includes(encodeURIComponent(command)));
      };
      await ready(() => !count(".loading"));
      await until(".log .committed", "a leader commits");
      await act("S3", "crash S3");
      await act("S3", "replace S3");
      await until(".requests .answered", "the change ends");
      expect(text(".requests .answered"), "done, the voters are {S1, S2, S4}", "the outcome");
      await act("S1", "cut S2 S1");
      for (const name of ["S2", "S5"]) document.querySelector(`.partition [value=${name}]`).click();
      document.querySelector(".partition button").click();
      await until(".group", "a partition");
      expect(count(".cluster .broken.link"), 6, "cut links");
      """
    try GeneratedSite.run(steps, link: "#lesson=5")
  }

  @Test("the search answers a learner's questions in its first result")
  func search() throws {
    try GeneratedSite.run(
      """
      const folder = document.querySelector("script[src$='viewer.js']").src;
      const pages = new Promise(done => addEventListener("search-index", event => done(event.detail)));
      for (const name of ["search-word.js", "site-search.js", "search-index.js"]) {
        const script = Object.assign(document.createElement("script"), { src: new URL(name, folder) });
        await new Promise(done => document.head.appendChild(script).onload = done);
      }
      const search = new SiteSearch(await pages);
      for (const [question, answer] of Object.entries({
        "client writes to a follower": "redirects the client",
        "what happens when the leader dies": "starts an election",
        "how does a follower catch up after being offline": "until the logs match",
        "when is it safe to tell the client ok": "once it has applied",
        "how many machines can fail": "leaves a majority",
        "what if the log gets too big": "snapshot",
      })) expect(search.find(`${question} `).entries[0].text.includes(answer), true, question);
      """)
  }
}
