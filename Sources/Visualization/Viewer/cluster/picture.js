// The cluster view: servers in a ring or in groups, their clients, and the messages between them.

import { setAttributes, svg } from "../dom.js";
import { proposer } from "../requests.js";
import { GroupLayout } from "./groups.js";
import { clientLabel, serverLabel, transferAt } from "./labels.js";
import { MessageLayer, proposalIn } from "./messages.js";
import { networkShapes } from "./network.js";
import { Columns, Ring, Triangle, translation } from "./ring.js";
import { lockShape } from "./symbols.js";
import { clamped } from "./timeline.js";

/** @import { ClusterState, Moment, RunEvent } from "../types.js" */
/** @import { Timeline } from "./timeline.js" */

/** @typedef {{ element: SVGElement, timer: SVGElement, term: SVGElement, role: SVGElement }} ServerNode */

/**
 * @param {Run} run
 * @param {string[]} clients
 * @param {boolean} isLow Whether the picture shares its height with the logs.
 * @returns {Ring}
 */
function layoutOf({ servers, presentation }, clients, isLow) {
  if (isLow && servers.length === 3 && clients.length <= 2) return new Triangle(servers, clients);
  // Places are reserved for the clients that have not appeared yet, so that the others do not move.
  const seats = [...new Set([...presentation.clients, ...clients])];
  if (presentation.groups.length > 1) return new GroupLayout(presentation.groups, seats);
  const fitsColumns = !presentation.hasPeerLinks && Math.max(servers.length, seats.length) <= Columns.maxLength;
  return fitsColumns ? new Columns(servers, seats) : new Ring(servers, clients);
}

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
    this.ring = layoutOf(run, clients, element.closest(".challenge") !== null);
    element.setAttribute("viewBox", `0 0 520 ${this.ring.height}`);
    this.network = svg("g");
    const flights = svg("g");
    this.messages = new MessageLayer(flights, this.ring, timeline, isSimple);
    /** @type {Map<string, ServerNode>} */
    this.nodes = new Map(run.servers.map((/** @type {string} */ name) => [name, this.makeServer(name)]));
    this.clients = new Map(clients.map(name => [name, this.makeClient(name)]));
    /** @type {ClusterState} */
    this.state = { servers: new Map(), cut: [], clientsCut: [] };
    this.event = 0;
    element.setAttribute("role", isSimple ? "img" : "group");
    element.replaceChildren(this.network,
      ...[...this.clients.values(), ...this.nodes.values()].map(node => node.element), flights);
  }

  /**
   * @param {string} name
   * @returns {ServerNode}
   */
  makeServer(name) {
    const timer = svg("circle", { class: "timer", r: 41, pathLength: 1, transform: "rotate(-90)" });
    const term = svg("text", { class: "term", y: 16 });
    const role = svg("text", { class: "label", y: this.ring.isLabelAbove(name) ? -54 : 64 });
    const transform = `${translation(this.ring.point(name))} scale(${this.ring.scale})`;
    const element = svg("g", { transform, "data-part": name }, svg("ellipse", { class: "halo", rx: 50, ry: 50 }),
      svg("circle", { class: "body", r: 33 }), timer, svg("text", { class: "name", y: -2 }, name), term, role,
      svg("path", { class: "lock", d: lockShape, transform: "translate(34 -26) scale(1.25)" }));
    if (!this.isSimple) setAttributes(element, { "data-server": name, role: "button", tabindex: 0 });
    return { element, timer, term, role };
  }

  /**
   * @param {string} name
   * @returns {{ element: SVGElement, role: SVGElement }}
   */
  makeClient(name) {
    const role = svg("text", { class: "label", ...this.ring.clientLabelPlace(name) });
    const element = svg("g", { "data-client": name, "data-part": name, transform: translation(this.ring.point(name)) },
      svg("rect", { class: "halo", x: -33, y: -23, width: 66, height: 46, rx: 11 }),
      svg("rect", { class: "body", x: -27, y: -17, width: 54, height: 34, rx: 6 }), svg("text", { y: 5 }, name), role);
    return { element, role };
  }

  /** @param {Moment} moment */
  show(moment) {
    const { run: { presentation }, event, state } = moment;
    [this.event, this.state] = [event, state];
    this.network.replaceChildren(...networkShapes(state, this.ring, presentation, [...this.clients.keys()]));
    if (this.ring instanceof GroupLayout) {
      this.network.append(...this.ring.panelShapes(state, presentation.focusedCell));
    }
    const transfer = transferAt(moment);
    if (transfer) this.network.append(this.arrow(transfer.from, transfer.to));
    // Roles and terms mean nothing to a beginner who sees a single server.
    const isPlain = this.isSimple && state.servers.size === 1;
    for (const server of state.servers.values()) {
      const node = this.nodes.get(server.name);
      if (!node) continue;
      const { text, look } = isPlain && server.isUp ? { text: "server", look: "" } : serverLabel(server, moment);
      const isUnexplained = this.isSimple && server.term === 0;
      const term = `${presentation.termName} ${server.term}`;
      const sticky = server.sticky && server.role !== "leader" ? " sticky" : "";
      node.element.setAttribute("class", `server ${look}${sticky}`);
      node.term.textContent = isPlain || isUnexplained ? "" : term;
      node.role.textContent = isUnexplained && server.isUp ? "" : text;
      if (!this.isSimple) node.element.setAttribute("aria-label", `${server.name} ${term} ${text}${sticky}`);
    }
    for (const [name, node] of this.clients) {
      const { text, look } = clientLabel(name, moment);
      node.element.setAttribute("class", `client-node ${look}`);
      node.role.textContent = text;
    }
    this.messages.show(event);
    for (const { message, element, trail } of this.messages.tokens.values()) {
      const isStranded = state.servers.get(message.to)?.isUp === false;
      for (const part of [element, trail]) part.classList.toggle("stranded", isStranded);
    }
  }

  /**
   * @param {string} from
   * @param {string} to
   * @returns {SVGElement}
   */
  arrow(from, to) {
    const [start, end] = [0.08, 0.92].map(fraction => this.ring.along(to, from, 1 - fraction));
    const d = `M${start.x} ${start.y}L${end.x} ${end.y}`;
    return svg("path", { class: "transfer", d, "marker-end": "url(#head)" });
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
    for (const { name, timers, marks } of this.state.servers.values()) {
      // A script can make a timer expire early. Its ring then empties by the time that it does.
      const isExpiring = next !== current && next.by === name && next.lines[0].timer === "election";
      const remaining = isExpiring ? (timers.election - current.at) * (1 - progress) : timers.election - now;
      // A lesson's countdown takes the place of the election timer, on the same scale.
      const [deadline] = marks.flatMap(mark => mark[0] === "countdown" ? [mark[2]] : []);
      const fraction = clamped((deadline === undefined ? remaining : deadline - now) / timeline.longestTimeout) || 0;
      const timer = this.nodes.get(name)?.timer;
      timer?.classList.toggle("countdown", deadline !== undefined);
      timer?.setAttribute("stroke-dasharray", `${fraction.toFixed(3)} 2`);
    }
    this.messages.draw(time);
  }
}
