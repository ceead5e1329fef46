// What servers are, as far as a recording says it. A line of a recording changes it: see
// Notes/development/recording-format.md.

/** A server: Figure 2's state, its timers, and its disk. */
class ServerState {
  constructor(name) {
    this.name = name;
    this.crash();
    // The log from the base on: an entry is its term and its content.
    this.base = [0, 0];
    this.entries = [];
    this.term = 0;
    this.vote = null;
    this.disk = { written: 0, synced: 0, ballot: "", syncedBallot: "", lost: [] };
  }

  /** Only what Figure 2 calls persistent outlives a crash. */
  crash() {
    this.commitAtCrash = this.commit ?? 0;
    Object.assign(this, { isUp: false, role: "down", leader: null, votes: [], commit: 0, followers: [] });
    Object.assign(this, { timers: {}, unsynced: 0, applied: 0, preVote: null, incoming: null, willCrash: false });
    this.sticky = false;
    this.marks = this.marks?.filter(([kind]) => kind === "span" || kind === "cells") ?? [];
  }

  get lastIndex() { return this.base[0] + this.entries.length; }

  get ballot() { return `${this.term}, ${this.vote ?? "–"}`; }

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
    copy.disk = { ...this.disk };
    return copy;
  }

  change(line) {
    switch (line.is) {
      case "start": [this.isUp, this.details, this.isBooting] = [true, undefined, true]; break;
      case "crash": this.crash(); break;
      case "state": this.become(line); break;
      case "arm": this.timers[line.timer] = line.until; break;
      case "disarm": case "timeout": delete this.timers[line.timer]; break;
      case "write":
        this.unsynced += 1;
        this.hasWritten = true;
        Object.assign(this.disk, { written: this.lastIndex, ballot: this.ballot });
        break;
      case "sync":
        this.unsynced = 0;
        Object.assign(this.disk, { synced: this.disk.written, syncedBallot: this.disk.ballot });
        break;
      case "apply": this.applied = line.index; break;
      case "marks": this.marks = line.marks; break;
      case "send": this.send(line); break;
      case "receive": if (this.preVote && line.message) this.receiveAsPreCandidate(line.message); break;
    }
  }

  /** PreVote rounds and incoming snapshots are not recorded as state, but every design reveals them in its messages. */
  send({ n, to, kind, fields }) {
    if (kind === "PreVote" && (this.preVote?.asked.includes(to) ?? true))
      this.preVote = { firstMessage: n, asked: [to], supporters: [this.name] };
    else if (kind === "PreVote") this.preVote = { ...this.preVote, asked: [...this.preVote.asked, to] };
    if (kind === "InstallSnapshotReply" && fields?.bytesReceived !== undefined)
      this.incoming = [fields.lastIncludedIndex, fields.bytesReceived];
    else if (this.incoming?.[0] <= this.commit) this.incoming = null;
  }

  receiveAsPreCandidate({ by, kind, refusal, term, inReplyTo }) {
    const { firstMessage, supporters } = this.preVote;
    if (kind === "AppendEntries" && term >= this.term) this.preVote = null;
    else if (kind === "PreVoteReply" && !refusal && inReplyTo >= firstMessage)
      this.preVote = { ...this.preVote, supporters: [...new Set([...supporters, by])] };
  }

  become(line) {
    const { is, by, at, kept, added, contents, base, ...changes } = line;
    const [former, formerBase] = [this.isBooting ? this.entries.slice() : [], this.base[0]];
    Object.assign(this, changes, { isUp: true });
    if ("term" in line || "vote" in line || line.role) this.preVote = null;
    if (base) {
      this.entries = this.entries.slice(base[0] - this.base[0]);
      this.base = base;
      this.applied = Math.max(this.applied, base[0]);
    }
    if (added) {
      this.entries.length = Math.max(0, kept - this.base[0]);
      this.entries.push(...added);
      const { written, synced } = this.disk;
      Object.assign(this.disk, { written: Math.min(written, kept), synced: Math.min(synced, kept), lost: [] });
    }
    if (!this.isBooting) return;
    // A server that has just started has in memory exactly what it found on its disk.
    const { lastIndex, ballot } = this;
    const lost = former.slice(Math.max(0, lastIndex - formerBase));
    this.disk = { written: lastIndex, synced: lastIndex, ballot, syncedBallot: ballot, lost };
    this.isBooting = false;
  }
}

/** All servers, and the links between them. */
class World {
  constructor(names) {
    this.servers = new Map(names.map(name => [name, new ServerState(name)]));
    this.cut = [];
    this.clientsCut = [];
  }

  copy() {
    const copy = Object.create(World.prototype);
    copy.servers = new Map([...this.servers].map(([name, server]) => [name, server.copy()]));
    [copy.cut, copy.clientsCut] = [this.cut, this.clientsCut];
    return copy;
  }

  change(line) {
    if (line.is === "links") [this.cut, this.clientsCut] = [line.cut, line.clientsCut ?? []];
    else if (line.is === "note") this.note(line);
    else this.servers.get(line.by)?.change(line);
  }

  /** Follows the faults that have been scheduled and have not happened yet. */
  note({ kind, fields }) {
    for (const server of this.servers.values()) {
      if (kind === "willCrash" && fields.server === server.name) server.willCrash = true;
      else if (kind === "healed") server.willCrash = false;
    }
  }
}
