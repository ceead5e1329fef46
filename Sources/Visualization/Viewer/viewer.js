// One run on the page: the diagram, the panel beside it, and the ways through the run.

class Viewer {
  constructor(run, element) {
    Object.assign(this, { run });
    this.selected = 0;
    /** @type {HTMLElement} */
    this.element = element;
    /** @type {Quiz | null} */
    this.quizNow = null;
    /** Whether a violation is reported from the start, and not only once playback has reached it. */
    this.announcesViolation = false;
    /** @type {import("./code/pane.js").CodePane | null} */
    this.code = null;
    this.stage = new Stage(run, element, number => this.display(number), () => this.rests());
    const select = number => this.select(number);
    this.diagram = new Diagram(run, element.querySelector(".diagram"), select);
    this.panel = new Panel(run, element.querySelector(".panel"), number => this.jump(number));
    this.slider = element.querySelector("[name=time]");
    this.slider.max = Math.max(0, run.events.length - 1);
    this.slider.addEventListener("input", () => this.select(Number(this.slider.value)));
    this.search = element.querySelector("[name=search]");
    this.search.addEventListener("keydown", event => { if (event.key === "Enter") this.find(event.shiftKey ? -1 : 1); });
    this.filter = element.querySelector("[name=shown]");
    this.filter.addEventListener("change", () => this.show(this.filter.value));
    element.addEventListener("click", event => {
      const button = event.target.closest(".controls button[name]");
      if (button) this[button.name]();
      const moment = event.target.closest("[data-moment]");
      if (moment) this.jump(Number(moment.dataset.moment));
    });
    this.panel.element.addEventListener("click", event => {
      const button = event.target.closest("[data-answer]");
      if (button) this.quizNow?.take(button.dataset.answer);
    });
    this.offerFilters();
  }

  /** Shows another run. */
  open(run) {
    this.run = run;
    this.stage.open(run);
    this.panel.open(run);
    this.slider.max = Math.max(0, run.events.length - 1);
    this.offerFilters();
    this.show(this.filter.value);
  }

  /** Shows what was added to the run. */
  extend() {
    this.diagram.extend();
    this.slider.max = this.run.events.length - 1;
    this.offerFilters();
  }

  select(number) {
    if (this.code) this.code.focus = undefined;
    this.stage.select(Math.max(0, Math.min(number, this.run.events.length - 1)));
  }

  /**
   * Selects an event in such a way that the browser's Back button returns to the current one.
   * @param {number} number
   */
  jump(number) {
    this.pause();
    if (number !== this.selected) addHistoryEntry();
    this.select(number);
  }

  /**
   * Updates everything but the stage, which calls this for each event that it shows.
   * @param {number} number
   */
  display(number) {
    this.selected = number;
    this.slider.value = this.selected;
    this.showVerdict();
    this.diagram.select(this.selected);
    this.panel.show(this.selected);
    this.code?.update();
    this.selects(this.selected);
  }

  /** Is called with the number of the event that is selected. */
  selects() {}

  /** Called when playback stops, or an event is selected by hand. */
  rests() {}

  showVerdict() {
    const { violation } = this.run;
    const verdict = this.element.querySelector(".verdict");
    verdict.hidden = !violation || (!this.announcesViolation && this.selected < (this.run.departure ?? violation.event));
    if (verdict.hidden) return;
    const category = violation.category === "convention" ? "this check is a convention" : violation.category;
    const details = [violation.section, category].filter(Boolean).join("; ");
    const section = details ? ` (${escaped(details)})` : "";
    verdict.innerHTML = `<strong>${escaped(violation.property)}</strong>${section} ${escaped(violation.text)}`;
    if (this.run.lead) this.showMoments(verdict);
  }

  /**
   * Tells both moments of a run that did harm. Each has a button that selects its event.
   * @param {Element} verdict
   */
  showMoments(verdict) {
    const { lead, departure } = this.run;
    const button = (name, event) =>
      `<button type="button" data-moment="${event}" aria-pressed="${event === this.selected}">${name}</button> `;
    verdict.innerHTML = `${button("First moment", lead.event)}${escaped(lead.text)}<br>`
      + button("Harm", departure) + verdict.innerHTML;
  }

  // Ways through the run

  first() { this.select(0); }
  last() { this.select(this.run.events.length - 1); }
  /** At the end of a run that a person plays, the next event happens now. */
  next() {
    const isLast = this.selected === this.run.events.length - 1;
    if (isLast && !this.quizNow) this.goOn();
    else this.move(1, () => true);
  }
  goOn() { this.pause(); }
  previous() { this.move(-1, () => true); }
  nextOfServer() { this.move(1, event => event.by === this.run.events[this.selected].by); }
  previousOfServer() { this.move(-1, event => event.by === this.run.events[this.selected].by); }
  why() { this.jump(this.run.events[this.selected]?.cause ?? this.selected); }

  /** Goes to the nearest event of a kind that is shown, or stays where there is none. */
  move(direction, isWanted) {
    const { events } = this.run;
    for (let number = this.selected + direction; events[number]; number += direction)
      if (this.diagram.isShown(events[number]) && isWanted(events[number])) return this.select(number);
    this.pause();
  }

  /** Goes to the next event whose words say this; after the last event the search goes on with the first. */
  find(direction) {
    const words = this.search.value.toLowerCase();
    const { events } = this.run;
    for (let step = 1; step <= events.length; step += 1) {
      const event = events[(this.selected + direction * step + events.length) % events.length];
      if (this.diagram.isShown(event) && this.diagram.words.event(event).toLowerCase().includes(words))
        return this.jump(event.number);
    }
  }

  play() { this.stage.toggle(); }
  pause() { this.stage.playback.pause(); }

  // Views

  cluster() { this.stage.setView("cluster"); }

  sequence() {
    this.stage.setView("sequence");
    this.diagram.select(this.selected);
  }

  expert() { this.stage.setExpert(!this.stage.isExpert); }

  focusSearch() {
    this.stage.setExpert(true);
    this.search.focus();
  }

  quiz() {
    if (this.quizNow) return this.quizNow.end();
    this.quizNow = new Quiz(this);
    this.panel.element.querySelector(".story").scrollIntoView({ block: "nearest" });
  }

  saveForShiViz() { save(forShiViz(this.run), "run.log"); }

  // Filters

  offerFilters() {
    const chosen = this.filter.value;
    const options = [
      new Option("all events", "all"), new Option("hide heartbeats", "no heartbeats"),
      ...this.run.lanes.map(name => new Option(`only ${name}`, name)),
      ...[...this.run.kinds].map(kind => new Option(`messages: ${kind}`, `messages ${kind}`)),
    ];
    const values = list => [...list].map(({ value }) => value).join();
    // A menu that is open would close.
    if (values(options) === values(this.filter.options)) return;
    this.filter.replaceChildren(...options);
    if (options.some(({ value }) => value === chosen)) this.filter.value = chosen;
  }

  show(choice) {
    const message = event => this.run.messages.get(event?.lines[0].n);
    const isMessage = (event, kind) => message(event)?.kind === kind;
    const isHeartbeat = event => isMessage(event, "AppendEntries") && message(event).fields.entries === 0;
    const isReply = event =>
      isMessage(event, "AppendEntriesReply") && !message(event).refusal && isHeartbeat(this.run.events[event.cause]);
    const [, kind] = choice.match(/^messages (.*)/) ?? [];
    this.diagram.isShown = {
      all: () => true,
      "no heartbeats": event => !isHeartbeat(event) && !isReply(event),
    }[choice] ?? (event => kind ? isMessage(event, kind) : event.by === choice || !event.by);
    this.diagram.arrange(this.run);
    this.select(this.stage.playback.event);
  }
}

