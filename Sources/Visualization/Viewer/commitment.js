// Which entries are committed, whether or not any server knows it yet.
//
// An entry is committed once a quorum has acknowledged it in the entry's own term, and so are all entries before it
// (§5.3, §5.4.2). The leader finds out only when the acknowledgments arrive, and the followers later still.

import { isMajority, parseConfiguration } from "./configuration.js";

/** @import { Line, Server } from "./types.js" */

/**
 * What a leader could know if every reply reached it at once.
 * @typedef {{ leader: string, configuration?: string, acknowledged: Map<string, number> }} Leadership
 */

export class Commitment {
  /** @param {Run} run */
  constructor(run) {
    this.run = run;
    /** @type {Map<string, number>} The event in which each entry became committed, by group, term and index. */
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
    return (this.events.get(this.key(server, server.termAt(index), index)) ?? Infinity) <= event;
  }

  /**
   * Takes a line into account that has just been applied to the run's latest state.
   * @param {Line} line
   * @param {number} event
   */
  note({ is, by = "", text = "", commit }, event) {
    /** @type {Server | undefined} */
    const server = this.run.latest?.servers.get(by);
    if (!server || this.run.presentation.serverName) return;
    if (is === "state" && server.role === "leader") {
      const key = this.key(server, server.term);
      const acknowledged = this.leaderships.get(key)?.acknowledged ?? new Map();
      this.leaderships.set(key, { leader: by, configuration: server.configuration, acknowledged });
    }
    // A faulty server's commit index counts too, so that the picture shows when such an entry is lost.
    if (commit) this.add(server, commit, event);
    const index = is === "send" && text.match(/^AppendEntries matched through (\d+)/)?.[1];
    if (index) this.acknowledge(server, Number(index), event);
  }

  /**
   * @param {Server} follower
   * @param {number} index
   * @param {number} event
   */
  acknowledge(follower, index, event) {
    const leadership = this.leaderships.get(this.key(follower, follower.term));
    if (!leadership || index <= (leadership.acknowledged.get(follower.name) ?? 0)) return;
    const { leader, configuration, acknowledged } = leadership;
    acknowledged.set(follower.name, index);
    const { groups } = parseConfiguration(configuration, this.run.presentation.peers(leader, this.run.servers));
    for (const last of acknowledged.values()) {
      const hasIt = (/** @type {string} */ name) => name === leader || (acknowledged.get(name) ?? 0) >= last;
      const isOfTerm = last <= index && follower.termAt(last) === follower.term;
      if (isOfTerm && groups.every(group => isMajority(group, hasIt))) this.add(follower, last, event);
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
      const key = this.key(server, server.termAt(index), index);
      if (this.events.has(key)) return;
      this.events.set(key, event);
    }
  }

  /**
   * @param {Server} server Identifies the Raft group.
   * @param {...(number | undefined)} numbers
   * @returns {string}
   */
  key({ name }, ...numbers) { return [this.run.presentation.peers(name, this.run.servers)[0], ...numbers].join(); }
}
