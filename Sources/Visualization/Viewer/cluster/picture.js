// The cluster view: servers in a ring, their clients, and the messages between them.

import { setAttributes, svg } from "../dom.js";
import { latestConfiguration } from "./logs.js";
import { MessageLayer, proposalIn } from "./messages.js";
import { networkShapes } from "./network.js";
import { proposer, Ring, translation } from "./ring.js";
import { clamped } from "./timeline.js";

/** @import { ClusterState, RunEvent, Server } from "../types.js" */
/** @import { Timeline } from "./timeline.js" */

/** @typedef {{ element: SVGElement, timer: SVGElement, term: SVGElement, role: SVGElement }} ServerNode */

export class ClusterPicture {
  /**
   * @param {SVGElement} element
   * @param {Timeline} timeline
   * @param {boolean} isSimple Whether the picture is for beginners, and not interactive.
   */
  constructor(element, timeline, isSimple) {
    const { run } = timeline;
    this.timeline = timeline;
    this.isSimple = isSimple;
    const mayPropose = run.verbs?.includes("propose") && (isSimple || !run.isScripted);
    const hasProposals = mayPropose || run.events.some(proposalIn);
    /** The number of clients that the run had when the picture was made. */
    this.clientCount = run.clients.length;
    /** @type {string[]} */
    const clients = [...(hasProposals ? [proposer] : []), ...run.clients].slice(0, 8);
    this.ring = new Ring(run.servers, clients);
    this.network = svg("g");
    const flights = svg("g");
    this.messages = new MessageLayer(flights, this.ring, timeline, isSimple);
    /** @type {Map<string, ServerNode>} */
    this.nodes = new Map(run.servers.map((/** @type {string} */ name) => [name, this.makeServer(name)]));
    /** @type {ClusterState} */
    this.state = { servers: new Map(), cut: [] };
    this.event = 0;
    element.setAttribute("role", isSimple ? "img" : "group");
    element.replaceChildren(this.network, flights, ...clients.map(name => this.makeClient(name)),
      ...[...this.nodes.values()].map(node => node.element));
  }

  /**
   * @param {string} name
   * @returns {ServerNode}
   */
  makeServer(name) {
    const timer = svg("circle", { class: "timer", r: 39, pathLength: 1, transform: "rotate(-90)" });
    const term = svg("text", { class: "term", y: 16 });
    const role = svg("text", { class: "label", y: this.ring.isLabelAbove(name) ? -50 : 60 });
    const element = svg("g", { transform: `${translation(this.ring.point(name))} scale(${this.ring.scale})` },
      svg("circle", { class: "body", r: 32 }), timer, svg("text", { class: "name", y: -1 }, name), term, role);
    if (!this.isSimple) setAttributes(element, { "data-server": name, role: "button", tabindex: 0 });
    return { element, timer, term, role };
  }

  /**
   * @param {string} name
   * @returns {SVGElement}
   */
  makeClient(name) {
    return svg("g", { class: "client-node", transform: translation(this.ring.point(name)) },
      svg("rect", { x: -27, y: -17, width: 54, height: 34, rx: 6 }), svg("text", { y: 5 }, name));
  }

  /**
   * Shows the state after an event.
   * @param {number} event
   * @param {ClusterState} state
   */
  show(event, state) {
    [this.event, this.state] = [event, state];
    const { presentation } = this.timeline.run;
    this.network.replaceChildren(...networkShapes(state, this.ring, presentation));
    // Roles and terms mean nothing to a beginner who sees a single server.
    const isPlain = this.isSimple && state.servers.size === 1;
    for (const server of state.servers.values()) {
      const node = this.nodes.get(server.name);
      if (!node) continue;
      const role = isPlain && server.isUp ? "server" : this.roleOf(server);
      node.element.setAttribute("class", `server ${isPlain && server.isUp ? "follower" : server.role}`);
      const term = `${presentation.termName} ${server.term}`;
      node.term.textContent = isPlain || (this.isSimple && server.term === 0) ? "" : term;
      node.role.textContent = role;
      if (!this.isSimple) node.element.setAttribute("aria-label", `${server.name} ${term} ${role}`);
    }
    this.messages.show(event);
  }

  /**
   * @param {Server} server
   * @returns {string}
   */
  roleOf({ name, role, votes, term }) {
    if (role === "candidate") return `candidate, ${votes.length} ${votes.length === 1 ? "vote" : "votes"}`;
    const hasStarted = this.timeline.run.turns.get(name)?.[0].event <= this.event;
    if (role === "down") return hasStarted ? "crashed" : "not started";
    if (this.isSimple && term === 0) return "";
    const { presentation, servers } = this.timeline.run;
    if (presentation.serverName) return presentation.serverName;
    const peers = presentation.peers(name, servers).flatMap(peer => this.state.servers.get(peer) ?? []);
    const configuration = latestConfiguration(peers);
    if (role === "leader" || !configuration) return role;
    const [voters, learners] = configuration.split("learners").map(group => group.split(/\W+/));
    return voters.includes(name) ? role : learners?.includes(name) ? "learner" : "not a member";
  }

  /**
   * Draws what moves between two events.
   * @param {number | null} time The animation time, or null for a still picture.
   */
  draw(time) {
    const { timeline, event } = this;
    /** @type {RunEvent[]} */
    const [current, next = current] = timeline.run.events.slice(event, event + 2);
    if (!current) return;
    const progress = timeline.progress(event, time);
    const now = current.at + (next.at - current.at) * progress;
    for (const { name, timers } of this.state.servers.values()) {
      // A script can make a timer expire early. Its ring then empties by the time that it does.
      const isExpiring = next !== current && next.by === name && next.lines[0].timer === "election";
      const remaining = isExpiring ? (timers.election - current.at) * (1 - progress) : timers.election - now;
      const fraction = clamped(remaining / timeline.longestTimeout) || 0;
      this.nodes.get(name)?.timer.setAttribute("stroke-dasharray", `${fraction.toFixed(3)} 2`);
    }
    this.messages.draw(time);
  }
}
