// A run: its events, its messages, and what every server was after each event.

/** What a server, a client or the network is given to handle. All other lines are effects of such an event. */
const causes = new Set(["start", "receive", "timeout", "event", "call", "crash", "pause", "note", "violation"]);

/** The events that a server or a client handles. */
const handled = new Set(["start", "receive", "timeout", "event", "call"]);

/** Lines about no server or client. All others are about that of the line before, unless they say another. */
const impersonal = new Set(["run", "orders", "lose", "links", "note", "violation"]);

/** How many events lie between two worlds that are kept. The others are made from the one before them. */
const stride = 512;

const milliseconds = nanoseconds => (nanoseconds / 1e6).toFixed(3);

/** A message that was sent in an event. A page may have a hundred thousand, so they are all of the same shape. */
class SentMessage {
  constructor(line, event, inReplyTo) {
    const { n, by, to, term, text, entries, kind, name, fields = {}, label = "", refusal = false } = line;
    [this.n, this.by, this.to, this.term, this.text, this.sentIn] = [n, by, to, term, text, event];
    [this.entries, this.arrivals, this.copies, this.loss, this.lostIn] = [entries, [], 0, null, undefined];
    [this.kind, this.name, this.fields, this.label, this.refusal] = [kind, name, fields, label, refusal];
    this.inReplyTo = inReplyTo;
  }
}

class Run {
  constructor(text) {
    this.events = [];
    this.messages = new Map();
    // The kinds of the messages between servers.
    this.kinds = new Set();
    this.servers = [];
    this.clients = [];
    /** @type {import("./types.js").Violation | null} */
    this.violation = null;
    this.presentation = new Presentation();
    /** @type {import("./commitment.js").Commitment} */
    this.commitment = new Commitment(this);
    /** @type {import("./requests.js").Requests} */
    this.requests = new Requests(this);
    // The event that broke a rule, or, beside another run, the first that is not the same.
    this.departure = null;
    /** @type {{ event: number, text: string } | null} The first moment of a run that did harm. */
    this.lead = null;
    this.worlds = [];
    this.armed = new Map();
    this.calls = new Map();
    // When a server's role changes, or whether it is cut off: what its line in the diagram shows.
    this.turns = new Map();
    this.now = 0;
    /** @type {boolean | undefined} Whether a script chose the events. If undefined, the recording decides. */
    this.isScripted = undefined;
    /** The number of messages that arrived without delay, minus the number of those that took time. */
    this.instantSurplus = 0;
    /** The number of events that set up a scenario. Calls that ended during them are not listed. */
    this.setupEvents = 0;
    /** @type {import("./types.js").Source | null} The functions that the events executed, if they were recorded. */
    this.source = null;
    /** The command that shows this run with its code, if this recording lacks it. */
    this.replayCommand = "";
    if (text) this.add(text);
  }

  /** Continues the run with more lines of its recording. */
  add(text) {
    for (const line of JSON.parse(`[${text.trim().replaceAll("\n", ",")}]`)) this.take(line);
  }

  take(line) {
    if (line.is === "run") {
      this.servers = Array.from({ length: line.servers }, (_, place) => `S${place + 1}`);
      this.latest = new World(this.servers);
      // Of a history of calls only the order is known. Its places stand for the time.
      this.isTimed = !line.order;
      this.isStructured = line.structured;
      return;
    }
    if (line.is === "orders") {
      this.verbs = line.verbs;
      return;
    }
    if (line.is === "names") return this.presentation.rename(line);
    if (line.is === "presentation") return this.presentation.add(line);
    if (line.is === "source") return void (this.source = line);
    if (line.is === "replay") return void (this.replayCommand = line.command);
    if (line.is === "executed") return void (this.lastHandled(this.events.length - 1).executed = line.paths);
    if (line.is === "counters") return;
    if (line.is === "moments") return this.markMoments(line);
    if (line.at !== undefined) this.now = line.at;
    if (!impersonal.has(line.is)) this.actor = line.by ??= this.actor;
    this.complete(line);
    const client = line.clientsCut?.find(([name]) => !this.clients.includes(name))?.[0] ?? line.by;
    if (client?.startsWith("C") && !this.clients.includes(client)) {
      this.clients.push(client);
      this.clients.sort((one, other) => one.slice(1) - other.slice(1));
    }
    const event = this.belongsToLast(line) ? this.events.at(-1) : this.begin(line);
    event.lines.push(line);
    if (event.lines.length > 1 && event.lines[0].is === "lose") event.by = undefined;
    this.connect(line, event);
    this.latest.change(line);
    this.commitment.note(line, event.number);
    this.requests.note(line, event);
    if (line.is === "links") this.servers.forEach(name => this.turn(name, event));
    else if (line.role || line.is === "crash") this.turn(line.by, event);
    else if (line.is === "call" || line.is === "return") this.callTurn(line, event);
  }

  /** @param {{ first: number, harm: number, text: string }} line */
  markMoments({ first, harm, text }) {
    const events = this.events.filter(({ lines: [{ is }] }) => handled.has(is) || is === "crash");
    this.lead = { event: events[first - 1].number, text };
    this.departure = events[harm - 1].number;
  }

  /**
   * Adds what a line leaves out, because it repeats the previous message or is from an old recording.
   * @param {import("./types.js").Line} line
   */
  complete(line) {
    if (!this.isStructured) upgradeLine(line);
    // An entry keeps its kind and its command after its optional label.
    line.added?.forEach((entry, place) => { [entry[3], entry[4]] = line.contents[place]; });
    if (line.is !== "send") return;
    if (line.text === undefined) {
      for (const name of ["text", "kind", "name", "fields", "label", "refusal"]) line[name] = this.lastSent[name];
    } else applyMessageFormats(line, this.presentation.messageFormats);
    this.lastSent = line;
  }

  /** A client's line is another one while it waits for the result of a call. */
  callTurn({ is, by }, { number }) {
    if (!this.turns.has(by)) this.turns.set(by, []);
    this.turns.get(by).push({ event: number, role: is === "call" ? "calling" : "client" });
  }

  turn(name, event) {
    const { role } = this.latest.servers.get(name);
    const peers = this.presentation.peers(name, this.servers);
    const lost = new Set(this.latest.cut.filter(link => link.includes(name)).flat().filter(end => peers.includes(end)));
    const isCut = lost.size > 1 && 2 * (peers.length + 1 - lost.size) <= peers.length;
    if (!this.turns.has(name)) this.turns.set(name, []);
    this.turns.get(name).push({ event: event.number, role, isCut });
  }

  belongsToLast(line) {
    const last = this.events.at(-1);
    if (!last || causes.has(line.is) || last.at !== this.now) return false;
    // A scripted client sends without a cause.
    if (line.is === "send" && line.by.startsWith("C") && !this.calls.has(line.by)) return false;
    if (line.is === "lose") return last.lines[0].is === "lose" || this.messages.get(line.n)?.sentIn === last.number;
    return line.is === "links" || line.by === last.by;
  }

  begin(line) {
    const number = this.events.length;
    if (number % stride === 0) this.worlds.push(this.latest.copy());
    // A message that does not arrive is lost at its receiver.
    const by = line.by ?? this.messages.get(line.n)?.to;
    const event = { number, at: this.now, by, lines: [], cause: null };
    this.events.push(event);
    return event;
  }

  /** Connects messages with where they were sent, timeouts with where the timer was started, results with calls. */
  connect(line, event) {
    const timer = `${line.by} ${line.timer}`;
    switch (line.is) {
      case "send":
        if (line.term !== undefined) this.kinds.add(line.kind);
        this.messages.set(line.n, new SentMessage(line, event.number, event.lines[0].message?.n));
        break;
      case "receive":
        line.message = this.messages.get(line.n);
        line.message?.arrivals.push(event.number);
        event.cause = this.messages.get(line.n)?.sentIn ?? null;
        this.instantSurplus += event.cause === null || this.events[event.cause].at === event.at ? 1 : -1;
        break;
      case "lose": {
        const message = this.messages.get(line.n);
        if (message) Object.assign(message, { loss: line.text, lostIn: event.number });
        if (message && message.sentIn !== event.number) event.cause = message.sentIn;
        break;
      }
      case "arm": this.armed.set(timer, event.number); break;
      case "timeout": event.cause = this.armed.get(timer) ?? null; break;
      case "call": this.calls.set(line.by, event.number); break;
      case "return": event.cause ??= this.calls.get(line.by) ?? null; break;
      case "violation":
        this.violation = { ...line, event: event.number };
        if (line.cause !== undefined) event.cause = this.departure = this.latestAt(line.cause, event.number - 1);
        break;
    }
  }

  /**
   * Returns the last event up to this one that a server or a client handled.
   * @param {number} number
   * @returns {import("./types.js").RunEvent | undefined}
   */
  lastHandled(number) {
    while (number >= 0 && !handled.has(this.events[number]?.lines[0].is)) number -= 1;
    return this.events[number];
  }

  /** The last event up to this one that is not later than a moment. */
  latestAt(moment, number) {
    while (number > 0 && this.events[number].at > moment) number -= 1;
    return Math.max(0, number);
  }

  /** The messages that arrived from this event on were copies: they are still on their way. */
  countCopies(first) {
    for (const { lines: [line] } of this.events.slice(first))
      if (line.is === "receive") this.messages.get(line.n).copies += 1;
  }

  /** Who has a line in the diagram. In a history, clients whose calls got lost go on with greater numbers. */
  get lanes() {
    return [...this.servers, ...(this.servers.length ? this.clients.slice(0, 8) : this.clients.slice(-24))];
  }

  /** Whether events are numbered instead of timed. Most events of a script happen at the same simulated time. */
  get showsSteps() { return !this.isTimed || (this.isScripted ?? (this.now === 0 || this.instantSurplus > 0)); }

  /**
   * Returns an event's number or its time in milliseconds.
   * @param {{ number: number, at: number }} event
   * @returns {string}
   */
  label({ number, at }) { return !this.isTimed ? String(at) : this.showsSteps ? String(number + 1) : milliseconds(at); }

  /** The run as it was before an event. */
  until(number) {
    const run = new Run();
    run.isScripted = this.showsSteps;
    run.presentation = this.presentation;
    run.take({ is: "run", servers: this.servers.length, order: !this.isTimed, structured: true });
    for (const event of this.events.slice(0, number)) event.lines.forEach(line => run.take(line));
    run.verbs = this.verbs;
    for (const [n, message] of run.messages)
      message.copies = Math.min(this.messages.get(n).copies, message.arrivals.length);
    return run;
  }

  /** All servers after an event. */
  worldAfter(number) {
    if (!this.events.length) return this.latest.copy();
    const first = Math.floor(number / stride);
    const world = this.worlds[first].copy();
    for (const event of this.events.slice(first * stride, number + 1)) event.lines.forEach(line => world.change(line));
    return world;
  }

  /** The events that led to this one, the latest first: its sender's, what made that one send, and so on. */
  whatLedTo(number, most = 12) {
    const chain = [];
    // Where another run is shown, there may be no such event.
    let cause = this.events[number]?.cause ?? null;
    for (; cause !== null && chain.length < most; cause = this.events[cause].cause) chain.push(cause);
    return chain;
  }

  /** The messages that are on their way after an event, the oldest first. */
  inFlightAfter(number) {
    return [...this.messages.values()].filter(message =>
      message.sentIn <= number && !(message.arrivals[message.copies] <= number) && !(message.lostIn <= number));
  }
}
