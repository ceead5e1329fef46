// What clients and administrators have asked for, and which answers they have had.
//
// Before lesson 6, a command is proposed directly to a server, and no client is simulated. The proposer is shown the
// answer that a host gives: it comes when that server applies the entry, not when it appends it.

import { latestIn } from "./configuration.js";

/** @import { Fields, Line, Message, RunEvent, Server } from "./types.js" */

/** The names for the source of proposals and of membership changes, which a recording does not identify. */
export const [proposer, administrator] = ["client", "admin"];

/**
 * @typedef {{ event: number, text: string, stage: "waiting" | "answered" | "stale" | "failed" }} Status
 */

/**
 * @typedef {object} Call
 * @property {string} by
 * @property {string} text
 * @property {string} [to] The server, unless a client chooses one and may retry at others.
 * @property {Status[]} statuses The oldest first.
 * @property {[term: number, index: number]} [position] The entry of a proposal.
 * @property {string} [kind] That of the event, if the request was made directly to a server.
 * @property {Fields} [fields] Those of an administrator's or a scripted client's request.
 */

const maxRecentCalls = 50;

export class Requests {
  /** @param {Run} run */
  constructor(run) {
    this.run = run;
    /** @type {Call[]} */
    this.calls = [];
    /** @type {Set<Call>} */
    this.open = new Set();
    /** @type {{ event: number, from: string }[]} The proposals that were applied. */
    this.answers = [];
    /** @type {{ event: number, by: string, name: string, term: number }[]} The changes of the clients' roles. */
    this.roles = [];
    /** @type {{ event: number, by: string, text: string, version: number }[]} What the clients have learned. */
    this.clientStates = [];
    /** @type {{ message: Message, since: number, until: number }[]} When each linearizable read was at a server. */
    this.reads = [];
  }

  /**
   * Returns the calls whose status changed last up to an event, each with its status then, in the order of the calls.
   * @param {number} event
   * @param {number} count
   * @returns {(Call & { status: Status })[]}
   */
  latest(event, count) {
    // Only the end of a long run is searched.
    const calls = this.calls.filter(call => call.statuses[0].event <= event).slice(-maxRecentCalls)
      .map(call => ({ ...call, status: call.statuses.filter(status => status.event <= event).slice(-1)[0] }));
    const recent = [...calls].sort((one, other) => one.status.event - other.status.event).slice(-count);
    return calls.filter(call => recent.includes(call));
  }

  /**
   * Takes a line into account that has just been applied to the run's latest state.
   * @param {Line} line
   * @param {RunEvent} event
   */
  note(line, { number: event, lines }) {
    const { is, by = "", fields = {}, clientState } = line;
    if (clientState) this.learn(by, clientState, event);
    if (is === "event") this.beginAtServer(line, event);
    else if (is === "call") this.begin({ by, text: fields.command ?? "" }, event);
    else if (is === "return") this.report(line, event);
    else if (is === "effect" || is === "note") this.answer(line, event);
    else if (is === "violation") this.discredit(event);
    else if (is === "state") this.checkEntries(by, event);
    else if (is === "apply") this.apply(by, line.index ?? 0, event);
    else if (is === "crash") this.crash(by, event);
    else if (is === "send" || is === "receive") this.transmit(line, event, lines.length === 1);
  }

  /**
   * @param {Omit<Call, "statuses">} request
   * @param {number} event
   */
  begin(request, event) {
    /** @type {Call} */
    const call = { ...request, statuses: [{ event, text: "no answer yet", stage: "waiting" }] };
    this.calls.push(call);
    this.open.add(call);
  }

  /**
   * @param {Line} line
   * @param {number} event
   */
  beginAtServer({ by: to, kind, fields }, event) {
    const by = kind === "proposal" ? proposer : administrator;
    if (fields?.command !== undefined) this.begin({ by, to, kind, text: fields.command, fields }, event);
  }

  /**
   * @param {string} by
   * @param {[text: string, version: number]} state
   * @param {number} event
   */
  learn(by, [text, version], event) {
    const isKnown = this.clientStates.some(known => known.by === by && known.version >= version);
    if (!isKnown) this.clientStates.push({ event, by, text, version });
  }

  /**
   * @param {Call | undefined} call
   * @param {Status} status
   */
  update(call, status) {
    call?.statuses.push(status);
    if (call && status.stage !== "waiting") this.open.delete(call);
  }

  /**
   * Handles what a server says to a proposer or an administrator.
   * @param {Line} line
   * @param {number} event
   */
  answer({ by, kind, refusal, fields: { server, answer: text = "", term = 0, index = 0 } = {} }, event) {
    const last = this.calls.at(-1);
    if (kind === "appended" && last) {
      last.position = [term, index];
      this.update(last, { event, text: `${by} has appended it; no answer yet`, stage: "waiting" });
    } else if (kind === "reply" && last && this.open.has(last)) {
      // A reset takes effect at once, so no outcome follows.
      const stage = refusal ? "failed" : last.kind === "reset" ? "answered" : "waiting";
      this.update(last, { event, text: stage === "waiting" ? "in progress" : text, stage });
    } else if (kind === "outcome") {
      const call = [...this.open].find(other => other.by === administrator && other.to === server);
      this.update(call, { event, text, stage: refusal ? "failed" : "answered" });
    }
  }

  /**
   * Marks the answers that a violation shows to be wrong: the one that caused it, and those whose entries are lost.
   * @param {number} event
   */
  discredit(event) {
    const { latest, presentation, servers, departure } = this.run;
    for (const call of this.calls) {
      const [status] = call.statuses.slice(-1);
      if (status.stage !== "answered") continue;
      const peers = presentation.peers(call.to ?? "", servers).flatMap(name => latest?.servers.get(name) ?? []);
      const [leader, [term, index]] = [latestIn("leader", peers), call.position ?? [0, 0]];
      if (leader && leader.term >= term && index > leader.base[0] && leader.termAt(index) !== term) {
        this.update(call, { event, text: `answered as done, but the leader ${leader.name} lacks it`, stage: "failed" });
      } else if (status.event === departure) {
        this.update(call, { event, text: `${status.text} ✗`, stage: "failed" });
      }
    }
  }

  /**
   * @param {Line} line A `return`, which ends the client's oldest call.
   * @param {number} event
   */
  report({ by = "", kind, fields, clientRole }, event) {
    const call = [...this.open].find(other => other.by === by);
    this.update(call, { event, text: fields?.answer ?? "", stage: kind === "done" ? "answered" : "failed" });
    if (clientRole) this.roles.push({ event, by, name: clientRole[0], term: clientRole[1] });
  }

  /**
   * Notes the proposals whose entries a server has lost. Another leader may still commit such an entry.
   * @param {string} name
   * @param {number} event
   */
  checkEntries(name, event) {
    /** @type {Server | undefined} */
    const server = this.run.latest?.servers.get(name);
    for (const call of this.open) {
      if (!server || call.to !== name || !call.position) continue;
      const [term, index] = call.position;
      const text = `${name} no longer has it; no answer yet`;
      if (index <= server.base[0]) {
        this.update(call, { event, text: `outcome unknown: ${name} installed a snapshot`, stage: "failed" });
      } else if (server.termAt(index) !== term && call.statuses.at(-1)?.text !== text) {
        this.update(call, { event, text, stage: "waiting" });
      }
    }
  }

  /**
   * @param {string} name
   * @param {number} applied
   * @param {number} event
   */
  apply(name, applied, event) {
    /** @type {Server | undefined} */
    const server = this.run.latest?.servers.get(name);
    for (const call of this.open) {
      const [term, index = Infinity] = call.position ?? [];
      if (call.to !== name || index > applied) continue;
      if (server?.termAt(index) === term) {
        this.update(call, { event, text: `done: ${name} applied it and answered`, stage: "answered" });
        this.answers.push({ event, from: name });
      } else {
        this.update(call, { event, text: "not done: another entry replaced it", stage: "failed" });
      }
    }
  }

  /**
   * @param {string} name
   * @param {number} event
   */
  crash(name, event) {
    for (const call of this.open) {
      if (call.to === name) this.update(call, { event, text: `no answer: ${name} crashed`, stage: "failed" });
    }
    for (const read of this.reads) if (read.message.to === name) read.until = Math.min(read.until, event);
  }

  /**
   * Follows the messages between clients and servers.
   * @param {Line} line
   * @param {number} event
   * @param {boolean} beginsEvent
   */
  transmit({ is, n }, event, beginsEvent) {
    /** @type {Message | undefined} */
    const message = this.run.messages.get(n);
    if (!message || message.term !== undefined) return;
    const { by, to, fields, refusal } = message;
    const waiting = (/** @type {string} */ client, /** @type {string} */ server) => this.reads.find(read =>
      read.until === Infinity && read.message.by === client && read.message.to === server
      && read.message.fields.request === fields.request);
    if (by.startsWith("C") && is === "send") {
      // Only a scripted client sends without having been called.
      const text = [`${fields.command ?? message.text} at ${to}`, fields.consistency].filter(Boolean).join(", ");
      if (beginsEvent && fields.request) this.begin({ by, to, fields, text }, event);
    } else if (by.startsWith("C")) {
      const isNewRead = fields.consistency === "linearizable" && !waiting(by, to);
      if (isNewRead) this.reads.push({ message, since: event, until: Infinity });
    } else if (is === "send") {
      const read = waiting(to, by);
      if (read) read.until = event;
    } else {
      const call = [...this.open].find(other => other.by === to && other.fields?.request === fields.request);
      const stage = refusal ? "failed" : call?.fields?.consistency === "stale" ? "stale" : "answered";
      this.update(call, { event, text: `${fields.answer}${stage === "stale" ? " (allowed to be stale)" : ""}`, stage });
    }
  }
}
