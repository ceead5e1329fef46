// The servers themselves, in the page: a WebAssembly module that takes orders, checks every rule after every event, and
// records what happens (`Sources/Simulation/LessonPlaygrounds`).

/** How many turns the loops of a module may take for an order that is given so many times. An event takes hundreds. */
const fuelFor = times => Math.min(2e8 + 1e4 * times, 2 ** 31 - 1);

/** How many bytes a module can have: see `Sources/Visualization/WebAssembly/build`. */
const mostMemory = 2 ** 28;

class Servers {
  /** @param bytes the module, in base 64. */
  static async load(bytes) {
    const binary = Uint8Array.from(atob(bytes), character => character.charCodeAt(0));
    return Object.assign(new Servers(), { module: await WebAssembly.compile(withFuel(binary)) });
  }

  /** Begins a run, and returns its first lines. */
  async begin(seed, count) {
    // After a trap nothing is left to rely on. So each run gets a memory of its own.
    this.instance = (await WebAssembly.instantiate(this.module, {})).exports;
    this.instance.fuel.value = fuelFor(1);
    this.instance.begin(BigInt(seed), count);
    return this.recorded();
  }

  /**
   * Carries out an order as often as it is asked for. Returns how often it could, what was recorded, and, if the code
   * did not return, why. Then the order counts as often as it was asked for, so that it leads to the same end again.
   */
  obey(order, times) {
    const bytes = new TextEncoder().encode(order);
    new Uint8Array(this.instance.memory.buffer, this.instance.order(), bytes.length).set(bytes);
    this.instance.fuel.value = fuelFor(times);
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
  constructor(servers, { lesson, count, seed }) { Object.assign(this, { servers, lesson, count, seed }); }

  /** The run from its beginning, with these orders. */
  async begin(orders) {
    this.orders = [];
    this.run = new Run(await this.servers.begin(this.seed, this.count));
    for (const { order, times } of orders) this.give(order, times);
  }

  /** Gives an order, and returns how often it could be carried out. */
  give(order, times = 1) {
    if (this.run.violation) return 0;
    const [done, text, ending] = this.servers.obey(order, times);
    const count = this.run.events.length;
    if (text) this.run.add(text);
    if (order.startsWith("copy ")) this.run.countCopies(count);
    if (ending) this.end(...ending);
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
    const [orders, { events }] = [this.orders, this.run];
    await this.begin([]);
    for (const { order, times, end } of orders) {
      if (end <= number + 1) this.give(order, times);
      else return this.giveInParts(order, events.slice(0, number + 1));
    }
  }

  /** Carries out an order that leads to several events only up to the last of these. */
  giveInParts(order, events) {
    while (this.run.events.length < events.length) {
      const event = events[this.run.events.length];
      const part = { "deliver all": `deliver ${event.lines[0].n}`, "start all": `start ${event.by}` }[order] ?? "step";
      if (!this.give(part)) return;
    }
  }

  /** The run in a link: `2.5.7;start all;12;crash S1` is lesson 2, five servers, seed 7, and what was asked of them. */
  get link() {
    const orders = this.orders.map(({ order, times }) => order === "step" ? times : order);
    return [[this.lesson, this.count, this.seed].join("."), ...orders].join(";");
  }

  static parse(link) {
    const [setting, ...rest] = link.split(";");
    const [lesson, count, seed] = setting.split(".").map(Number);
    const orders = rest.filter(Boolean).map(order =>
      /^\d+$/.test(order) ? { order: "step", times: Number(order) } : { order, times: 1 });
    return { lesson, count, seed, orders };
  }
}
