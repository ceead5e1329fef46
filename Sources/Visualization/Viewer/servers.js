// The servers themselves, in the page: a WebAssembly module that takes orders, checks every rule after every event, and
// records what happens (`Sources/Simulation/LessonPlaygrounds`).

/** The limit on loop iterations for a command that runs this many times. An event takes about 1,300. */
const fuelFor = times => Math.min(2e7 + 1e4 * times, 2 ** 31 - 1);

/** How many events may pass before a run takes another checkpoint. */
const checkpointInterval = 200;

/**
 * @param {string} order
 * @returns {number} The simulated milliseconds that a command such as `run 100` asks for, or 0.
 */
const durationOf = order => Number(order.match(/^run (\d+)/)?.[1] ?? 0);

/** How many bytes a module can have: see `Sources/Visualization/WebAssembly/build`. */
const mostMemory = 2 ** 28;

class Servers {
  /** @param bytes the module, in base 64. */
  static async load(bytes) {
    const text = atob(bytes);
    const binary = new Uint8Array(text.length);
    for (let place = 0; place < text.length; place += 1) binary[place] = text.charCodeAt(place);
    return Object.assign(new Servers(), { module: await WebAssembly.compile(withFuel(binary)) });
  }

  /** @returns {Promise<Record<string, any>>} The exports of a new instance of the module. */
  async instantiate() {
    // After a trap nothing is left to rely on. So each run gets a memory of its own.
    this.instance = (await WebAssembly.instantiate(this.module, {})).exports;
    this.instance.fuel.value = fuelFor(1);
    return this.instance;
  }

  /** Begins a run, and returns its first lines. */
  async begin(seed, count, lesson) {
    await this.instantiate();
    if (!this.instance.begin(BigInt(seed), count, lesson)) throw new Error(`A run cannot have ${count} servers.`);
    return this.recorded();
  }

  /** @returns {Uint8Array} A copy of the module's memory, which between two commands is its whole state. */
  save() { return new Uint8Array(this.instance.memory.buffer).slice(); }

  /** @param {Uint8Array} saved */
  async restore(saved) {
    this.instance = (await WebAssembly.instantiate(this.module, {})).exports;
    const { memory } = this.instance;
    memory.grow((saved.length - memory.buffer.byteLength) / 65536);
    new Uint8Array(memory.buffer).set(saved);
  }

  /**
   * Carries out an order as often as it is asked for. Returns how often it could, what was recorded, and, if the code
   * did not return, why. Then the order counts as often as it was asked for, so that it leads to the same end again.
   */
  obey(order, times) {
    const bytes = new TextEncoder().encode(order);
    if (bytes.length > 256) return [0, "", null];
    new Uint8Array(this.instance.memory.buffer, this.instance.order(), bytes.length).set(bytes);
    this.instance.fuel.value = fuelFor(times + durationOf(order));
    try {
      return [this.instance.obey(bytes.length, times), this.recorded(), null];
    } catch (error) {
      return [times, this.recorded(), this.ending(error)];
    }
  }

  /** Why the code did not return: in a few words, as what the server does with the event, and where to look. */
  ending({ message }) {
    const { fuel, memory } = this.instance;
    if (fuel.value === 0)
      return ["Infinite loop", "never finished handling this event", "Look for a loop whose condition never changes."];
    // What it asked for last was more than the rest.
    if (memory.buffer.byteLength > mostMemory / 4)
      return ["Out of memory", "ran out of memory handling this event", "Look for an array that grows in a loop."];
    return ["Runtime trap", "trapped while handling this event",
      `Look for an index out of range, an integer overflow, a force-unwrapped nil, infinite recursion `
      + `or a failed precondition (${message}).`];
  }

  recorded() {
    const { memory, recorded, recorded_length } = this.instance;
    return new TextDecoder().decode(new Uint8Array(memory.buffer, recorded(), recorded_length()));
  }
}

/** A run that a person plays. The lesson, the seed and the orders make it: so it can go back, branch, and be a link. */
class Play {
  constructor(servers, { lesson, count, seed }) {
    Object.assign(this, { count, seed });
    this.servers = servers;
    this.lesson = lesson;
    this.run = new Run();
    /** @type {string[]} The commands given to `begin` that were not possible. */
    this.skipped = [];
  }

  /** The run from its beginning, with these orders. */
  async begin(orders) {
    this.orders = [];
    this.checkpoints = [];
    this.run = new Run(await this.servers.begin(this.seed, this.count, this.lesson));
    this.skipped = orders.filter(({ order, times }) => !this.give(order, times)).map(({ order }) => order);
  }

  /** Saves the state periodically, so that going back a few events does not replay a long run. */
  takeCheckpoint() {
    const { length } = this.run.events;
    if (!this.servers.save || length < (this.checkpoints.at(-1)?.length ?? 0) + checkpointInterval) return;
    const checkpoint = { length, memory: this.servers.save(), orders: structuredClone(this.orders) };
    this.checkpoints = [...this.checkpoints.slice(-2), checkpoint];
  }

  /** Gives an order, and returns how often it could be carried out. */
  give(order, times = 1) {
    if (this.run.violation) return 0;
    this.takeCheckpoint();
    const [done, text, ending] = this.servers.obey(order, times);
    const count = this.run.events.length;
    const at = this.run.now + 1e6 * durationOf(order) * done;
    if (text) this.run.add(text);
    if (order.startsWith("copy ")) this.run.countCopies(count);
    if (ending) this.end(...ending);
    // A recording has no line for time that passes without an event, but the timers in the picture must show it.
    if (at > this.run.now && !this.run.violation)
      this.run.take({ is: "note", at, text: `${durationOf(order)} ms have passed` });
    const last = this.orders.at(-1);
    if (done && order === "step" && last?.order === "step") last.times += done;
    else if (done) this.orders.push({ order, times: done });
    if (done) this.orders.at(-1).end = this.run.events.length;
    return done;
  }

  /** The run is over, because the code did not return from its last event. */
  end(property, problem, advice) {
    const event = this.run.events.at(-1);
    const words = new Words(this.run).event(event);
    this.run.take({ is: "violation", cause: this.run.now, property, text: `${event.by} ${problem}: ${words}. ${advice}` });
  }

  /** Goes back to right after an event, by playing the run up to it again. */
  async goBack(number) {
    const [orders, run, { events }] = [this.orders, this.run, this.run];
    this.checkpoints = this.checkpoints.filter(({ length }) => length <= number + 1);
    const checkpoint = this.checkpoints.at(-1);
    if (checkpoint) {
      await this.servers.restore(checkpoint.memory);
      this.orders = structuredClone(checkpoint.orders);
      this.run = run.until(checkpoint.length);
    } else await this.begin([]);
    // Consecutive steps count as one command, so the checkpoint may fall in the middle of its last command.
    const [place, given] = [Math.max(0, this.orders.length - 1), this.orders.at(-1)?.times ?? 0];
    for (const [offset, { order, times, end }] of orders.slice(place).entries()) {
      const left = times - (offset === 0 ? given : 0);
      if (end > number + 1) return this.giveInParts(order, events.slice(0, number + 1));
      if (left > 0) this.give(order, left);
    }
  }

  /** Carries out an order that leads to several events only up to the last of these. */
  giveInParts(order, events) {
    while (this.run.events.length < events.length) {
      const event = events[this.run.events.length];
      const part = { "deliver all": `deliver ${event.lines[0].n}`, "start all": `start ${event.by}` }[order] ?? "step";
      if (!this.give(part) || this.run.events.length === event.number) return;
    }
  }

  /** The run in a link: `2.5.7;start all;12;crash S1` is lesson 2, five servers, seed 7, and what was asked of them. */
  get link() {
    const orders = this.orders.map(({ order, times }) => order === "step" ? times : order);
    return [[this.lesson, this.count, this.seed].join("."), ...orders].join(";");
  }

  static parse(link) {
    const [setting, ...rest] = link.split(";");
    const [lesson, count] = setting.split(".").map(Number);
    const seed = setting.split(".")[2];
    const orders = rest.filter(Boolean).map(order =>
      /^\d+$/.test(order) ? { order: "step", times: Number(order) } : { order, times: 1 });
    return { lesson, count, seed, orders };
  }
}
