// What servers are, as far as a recording says it. A line of a recording changes it: see Notes/reference/pages.md.

/** A server: Figure 2's state, its timers, and its disk. */
class ServerState {
  constructor(name) {
    this.name = name;
    this.crash();
    this.applied = 0;
    // The log from the base on: an entry is its term and its content.
    this.base = [0, 0];
    this.entries = [];
    this.term = 0;
    this.vote = null;
  }

  /** Only what Figure 2 calls persistent outlives a crash. */
  crash() {
    this.commitAtCrash = this.commit ?? 0;
    Object.assign(this, { isUp: false, role: "down", leader: null, votes: [], commit: 0, followers: [] });
    Object.assign(this, { timers: {}, unsynced: 0 });
  }

  get lastIndex() { return this.base[0] + this.entries.length; }

  /** The entry at an index, or undefined where there is none, or none any more. */
  entry(index) { return this.entries[index - this.base[0] - 1]; }

  /** The term of the entry at an index, or undefined where there is none. */
  termAt(index) { return index === this.base[0] ? this.base[1] : this.entry(index)?.[0]; }

  /** The term and the index of the last entry. */
  get lastPosition() { return [this.termAt(this.lastIndex) ?? 0, this.lastIndex]; }

  copy() {
    const copy = Object.assign(Object.create(ServerState.prototype), this);
    copy.entries = this.entries.slice();
    copy.timers = { ...this.timers };
    return copy;
  }

  change(line) {
    switch (line.is) {
      case "start": [this.isUp, this.details] = [true, undefined]; break;
      case "crash": this.crash(); break;
      case "state": this.become(line); break;
      case "arm": this.timers[line.timer] = line.until; break;
      case "disarm": case "timeout": delete this.timers[line.timer]; break;
      case "write": this.unsynced += 1; break;
      case "sync": this.unsynced = 0; break;
      case "apply": this.applied = line.index; break;
    }
  }

  become(line) {
    const { is, by, at, kept, added, base, ...changes } = line;
    Object.assign(this, changes, { isUp: true });
    if (base) {
      this.entries = this.entries.slice(base[0] - this.base[0]);
      this.base = base;
    }
    if (added) {
      this.entries.length = Math.max(0, kept - this.base[0]);
      this.entries.push(...added);
    }
  }
}

/** All servers, and the links between them. */
class World {
  constructor(names) {
    this.servers = new Map(names.map(name => [name, new ServerState(name)]));
    this.cut = [];
  }

  copy() {
    const copy = Object.create(World.prototype);
    copy.servers = new Map([...this.servers].map(([name, server]) => [name, server.copy()]));
    copy.cut = this.cut;
    return copy;
  }

  change(line) {
    if (line.is === "links") this.cut = line.cut;
    else this.servers.get(line.by)?.change(line);
  }
}
