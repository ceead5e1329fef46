// Playing with the servers: what a person can do to them, at the event that is selected.

/** What a client is asked for, not a server. */
const clientVerbs = new Set(["get", "put"]);

class Playground {
  /** @param lessons the servers that can be played with, a module each. */
  constructor({ lessons, stories, count, seed }) {
    this.modules = new Map(lessons.map(({ number, module }) => [number, module]));
    const settings = { count, seed, orders: [{ order: "start all", times: 1 }] };
    this.scenes = lessons.flatMap(({ number, title }) => [
      { ...settings, lesson: number, title: `Lesson ${number}: ${title}` },
      ...stories.map(text => new Story(text)).filter(story => story.lesson === number).map(story => (
        { lesson: number, count: story.servers, seed: story.seed, title: story.title, orders: [], story })),
    ]);
    this.branches = [];
    this.branchMenu = document.querySelector("[name=branch]");
    this.branchMenu.addEventListener("change", () => this.goTo(this.branches[this.branchMenu.selectedIndex]));
    this.sceneMenu = document.querySelector("[name=scene]");
    this.sceneMenu.replaceChildren(...this.scenes.map(({ title, story }) => new Option(story ? `– ${title}` : title)));
    this.sceneMenu.addEventListener("change", () => this.open(this.scenes[this.sceneMenu.selectedIndex]));
    this.sceneMenu.hidden = this.branchMenu.hidden = false;
  }

  /** What is shown first: a story where there are all lessons, and free play with the servers of one. */
  get first() { return this.scenes.find(scene => this.modules.size === 1 || scene.story) ?? this.scenes[0]; }

  /** Opens a scene: one from the menu, or a run that a link describes. */
  async open({ lesson, count, seed, orders, story }) {
    if (!this.modules.has(lesson)) throw new Error(`This page does not include lesson ${lesson}’s servers.`);
    this.viewer?.quizNow?.end();
    this.branches = [];
    this.story = story ?? null;
    this.play = new Play(await Servers.load(this.modules.get(lesson)), { lesson, count, seed });
    await this.play.begin(orders);
    // A story begins when its servers have started.
    while (this.nextOfStory?.startsWith("start") && this.play.give(this.nextOfStory));
    if (this.viewer) this.viewer.open(this.play.run);
    else this.makeViewer();
    this.viewer.last();
    this.show();
  }

  /** The scene of a run: the story that it begins, or the free play of its lesson. */
  scene({ lesson, count, seed, orders }) {
    const isSame = scene => scene.lesson === lesson && scene.story?.place({ orders }) > 0 && scene.count === count
      && scene.seed === seed;
    return this.scenes.find(isSame) ?? this.scenes.find(scene => scene.lesson === lesson);
  }

  makeViewer() {
    this.viewer = new Viewer(this.play.run, document.querySelector("main"));
    this.viewer.goOn = () => this.goOn();
    this.viewer.panel.introduction = () => this.introduction();
    this.viewer.panel.controls = (world, number) => this.controls(world, number);
    this.viewer.panel.element.addEventListener("click", event => {
      const button = event.target.closest("[data-order]");
      if (button) this.press(button.dataset.order);
      if (event.target.closest("[name=goOn]")) this.goOn();
      if (event.target.closest("[name=again]")) this.open(this.scenes.find(scene => scene.story === this.story));
    });
  }

  /** What the story asks for next, or the next event in time. */
  goOn() {
    this.viewer.last();
    return this.act(this.nextOfStory ?? "step");
  }

  /** Gives the order of a button. After some time has passed, what happens next comes after all of it. */
  async press(order) {
    await this.act(order);
    if (order.startsWith("run ")) this.viewer.last();
  }

  get nextOfStory() {
    const place = this.story?.place(this.play);
    return place === null ? undefined : this.story?.orders[place];
  }

  /** Does something after the selected event. If the run goes on from there already, this begins another branch. */
  async act(order) {
    const { selected } = this.viewer;
    if (selected < this.play.run.events.length - 1) {
      this.keep();
      await this.play.goBack(selected);
      this.viewer.open(this.play.run);
    }
    const count = this.play.run.events.length;
    const isDone = this.play.give(order) > 0;
    // Where nothing more happens, there is nothing to play.
    if (!isDone || (order === "step" && this.play.run.events.length === count)) this.viewer.pause();
    this.viewer.extend();
    this.viewer.select(count);
    this.show();
  }

  // Branches

  /** Keeps the run as it is before another branch of it begins. */
  keep() {
    const { link } = this.play;
    if (!this.branches.includes(link)) this.branches.push(link);
  }

  async goTo(link) {
    this.viewer.quizNow?.end();
    this.keep();
    await this.play.begin(Play.parse(link).orders);
    this.viewer.open(this.play.run);
    this.viewer.last();
    this.show();
  }

  show() {
    const { link } = this.play;
    const names = this.branches.map((branch, place) => new Option(`branch ${place + 1}`, branch, false, branch === link));
    if (!this.branches.includes(link)) names.push(new Option("current branch", link, true, true));
    this.branchMenu.replaceChildren(...names);
    this.sceneMenu.selectedIndex = this.scenes.findIndex(scene =>
      scene.lesson === this.play.lesson && (scene.story ?? null) === this.story);
    history.replaceState(null, "", `#run=${encodeURIComponent(link)}`);
  }

  // What the panel says

  /** The words of the story, if one is told. */
  introduction() {
    if (!this.story) return "";
    const place = this.story.place(this.play);
    if (place === null) return "<section class=\"story\"><p>This run has diverged from the story.</p>"
      + "<button name=\"again\">Restart the story</button></section>";
    const next = this.story.orders[place];
    const button = next ? `<button name="goOn">Next: ${escaped(Words.command(next))}</button>` : "";
    return `<section class="story"><h2>${escaped(this.story.title)}</h2>`
      + this.story.wordsAt(place).map(words => `<p>${escaped(words)}</p>`).join("") + `${button}</section>`;
  }

  controls(world, number) {
    const { violation, departure } = this.play.run;
    if (violation && number >= (departure ?? violation.event))
      return "<section><p>The run ends here. Select an earlier event to try something else.</p></section>";
    const servers = [...world.servers.values()].map(server =>
      `<tr><th>${server.name}</th><td>${this.orders(server, world)}</td></tr>`);
    const messages = this.play.run.inFlightAfter(number).slice(0, 20).map(message => {
      const orders = [["deliver", "deliver"], ["copy", "deliver a copy"], ["lose", "drop"]];
      const buttons = orders.map(([verb, words]) => Playground.button(words, `${verb} ${message.n}`));
      const way = `${message.by} → ${message.to}`;
      return `<tr><th>${way}</th><td>${escaped(message.text)}</td><td>${buttons.join("")}</td></tr>`;
    });
    const ofClients = (this.play.run.verbs ?? []).filter(verb => clientVerbs.has(verb));
    return `<section class="orders"><h3>What happens next?</h3><p>${Playground.button("next event", "step")}`
      + Playground.button("run for 100 ms", "run 100")
      + ofClients.map(verb => Playground.button(`client ${verb}`, this.order(verb, "S1"))).join("") + "</p>"
      + `<table>${servers.join("")}</table>`
      + (messages.length ? `<h3>Messages in flight ${Playground.button("deliver all", "deliver all")}</h3>` : "")
      + `<table>${messages.join("")}</table></section>`;
  }

  orders({ name, isUp, timers }, world) {
    // One to each other server, and one from it.
    const links = 2 * (world.servers.size - 1);
    const cut = world.cut.filter(link => link.includes(name)).length;
    const link = (cut < links ? Playground.button("isolate", `isolate ${name}`) : "")
      + (cut > 0 ? Playground.button("reconnect", `connect ${name}`) : "");
    if (!isUp) return Playground.button("start", `start ${name}`) + link;
    return Object.keys(timers).map(timer => Playground.button(`${timer} timeout`, `fire ${name} ${timer}`)).join("")
      + (this.play.run.verbs ?? []).filter(verb => !clientVerbs.has(verb))
        .map(verb => Playground.button(verb, this.order(verb, name))).join("")
      + Playground.button("crash", `crash ${name}`) + link;
  }

  /** An order that takes a value gets one that no other has. */
  order(verb, name) { return `${verb} ${name} x${this.play.run.events.length}`; }

  static button(words, order) { return `<button data-order="${order}">${words}</button>`; }
}
