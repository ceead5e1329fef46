// Which entries are committed, whether or not any server knows it yet.
//
// An entry is committed once a quorum has acknowledged it in the entry's own term, and so are all entries before it
// (§5.3, §5.4.2). The leader finds out only when the acknowledgments arrive, and the followers later still.
//
// Servers that are not Raft's have no leader. If their lesson asks for it, an entry counts once a majority stores it in
// the same term, and its copies keep counting if a recovery gives them a new term.

import { configurationOf, isMajority } from "./configuration.js";

/** @import { Line, Server } from "./types.js" */

/**
 * What a leader could know if every reply reached it at once.
 * @typedef {{ leader: string, groups: string[][], acknowledged: Map<string, number> }} Leadership
 */

export class Commitment {
  /** @param {Run} run */
  constructor(run) {
    this.run = run;
    /** @type {Map<string, number>} The event in which each entry became committed, by `entryKey`. */
    this.events = new Map();
    /** @type {Map<string, Leadership>} By group and term. */
    this.leaderships = new Map();
  }

  /**
   * Whether one of a server's entries is committed after an event.
   * @param {Server} server
   * @param {number} index
   * @param {number} event
   * @returns {boolean}
   */
  includes(server, index, event) {
    return (this.events.get(this.entryKey(server, index)) ?? Infinity) <= event;
  }

  /**
   * Takes a line into account that has just been applied to the run's latest state.
   * @param {Line} line
   * @param {number} event
   */
  note({ is, by = "", kind, fields, index: applied }, event) {
    /** @type {Server | undefined} */
    const server = this.run.latest?.servers.get(by);
    if (!server) return;
    const { serverName, captions } = this.run.presentation;
    if (serverName) return is === "state" && captions.replicated ? this.countCopies(server, event) : undefined;
    if (is === "state" && server.role === "leader") {
      const key = this.key(server, server.term);
      const acknowledged = this.leaderships.get(key)?.acknowledged ?? new Map();
      const { groups } = configurationOf(server, this.run.presentation.peers(by, this.run.servers));
      this.leaderships.set(key, { leader: by, groups, acknowledged });
    }
    // An entry that a faulty server applies counts too, so that the picture shows when it is lost. A commit index does
    // not count, because a sole voter advances it before it syncs the entry.
    if (is === "apply") this.add(server, applied ?? 0, event);
    const index = is === "send" && kind === "AppendEntriesReply" && fields?.matchIndex;
    if (index) this.acknowledge(server, index, event);
  }

  /**
   * @param {Server} follower
   * @param {number} index
   * @param {number} event
   */
  acknowledge(follower, index, event) {
    const leadership = this.leaderships.get(this.key(follower, follower.term));
    if (!leadership || index <= (leadership.acknowledged.get(follower.name) ?? 0)) return;
    const { leader, groups, acknowledged } = leadership;
    acknowledged.set(follower.name, index);
    for (const last of acknowledged.values()) {
      const hasIt = (/** @type {string} */ name) => name === leader || (acknowledged.get(name) ?? 0) >= last;
      const isOfTerm = last <= index && follower.termAt(last) === follower.term;
      if (isOfTerm && groups.every(group => isMajority(group, hasIt))) this.add(follower, last, event);
    }
  }

  /**
   * @param {Server} server
   * @param {number} event
   */
  countCopies(server, event) {
    for (let index = server.lastIndex; index > server.commit; index -= 1) {
      const hasCopy = (/** @type {string} */ name) =>
        String(this.run.latest?.servers.get(name)?.entry(index)) === String(server.entry(index));
      const key = this.entryKey(server, index);
      if (!this.events.has(key) && isMajority(this.run.servers, hasCopy)) this.events.set(key, event);
    }
  }

  /**
   * Marks a server's entries up to an index as committed.
   * @param {Server} server
   * @param {number} last
   * @param {number} event
   */
  add(server, last, event) {
    for (let index = Math.min(last, server.lastIndex); index > server.base[0]; index -= 1) {
      const key = this.entryKey(server, index);
      if (this.events.has(key)) return;
      this.events.set(key, event);
    }
  }

  /**
   * @param {Server} server
   * @param {number} index
   * @returns {string}
   */
  entryKey(server, index) {
    return this.key(server, index, server.entry(index)?.[this.run.presentation.serverName ? 1 : 0]);
  }

  /**
   * @param {Server} server Identifies the Raft group.
   * @param {...(number | string | undefined)} parts
   * @returns {string}
   */
  key({ name }, ...parts) { return [this.run.presentation.peers(name, this.run.servers)[0], ...parts].join(); }
}
