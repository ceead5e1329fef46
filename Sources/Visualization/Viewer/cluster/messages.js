// The messages in the picture.
//
// A message flies halfway, waits there for as long as the run holds it back, and flies on just in time for its arrival.
// The picture is therefore correct even if the arrival is not known yet.

import { setAttributes, svg } from "../dom.js";
import { proposer } from "../requests.js";
import { translation } from "./ring.js";
import { crossShape, lookOf, messageSymbol, symbolSize } from "./symbols.js";
import { clamped, flightTime } from "./timeline.js";

/** @import { Message, RunEvent } from "../types.js" */
/** @import { Ring } from "./ring.js" */
/** @import { Look } from "./symbols.js" */
/** @import { Timeline } from "./timeline.js" */

/** @typedef {{ message: Message, element: SVGElement, trail: SVGElement, waitsAt: number, isCopy: boolean }} Token */

const maxTokens = 150;
/** How long a cross marks a lost message. */
const crossTime = flightTime / 2;

/**
 * Returns the command and the server of a proposal, or null for any other event.
 * @param {RunEvent | undefined} event
 * @returns {{ label: string, to: string } | null}
 */
export function proposalIn(event) {
  const { kind, label = "", by = "" } = event?.lines[0] ?? {};
  return kind === "proposal" ? { label, to: by } : null;
}

export class MessageLayer {
  /**
   * @param {SVGElement} element
   * @param {Ring} ring
   * @param {Timeline} timeline
   * @param {boolean} isSimple
   */
  constructor(element, ring, timeline, isSimple) {
    this.element = element;
    this.ring = ring;
    this.timeline = timeline;
    this.isSimple = isSimple;
    /** @type {Map<string, Token>} */
    this.tokens = new Map();
    /** @type {{ element: SVGElement, to: string } | null} The command that a client is about to propose. */
    this.proposal = null;
    /** @type {{ element: SVGElement, from: string, event: number }[]} The answers to proposals on their way. */
    this.answers = [];
    this.event = 0;
  }

  /**
   * Creates and removes symbols, so that they match the state after an event.
   * @param {number} event
   */
  show(event) {
    this.event = event;
    const { run, times } = this.timeline;
    /** @type {Message[]} */
    const messages = run.inFlightAfter(event).slice(-maxTokens);
    for (let number = event; times[number] > times[event] - flightTime; number -= 1) {
      for (const { is, n } of run.events[number].lines) {
        if (is === "lose" && run.messages.has(n)) messages.push(run.messages.get(n));
      }
    }
    const former = this.tokens;
    this.tokens = new Map();
    for (const message of messages) {
      if (!this.ring.points.has(message.by) || !this.ring.points.has(message.to)) continue;
      const hasCopy = message.arrivals.slice(0, message.copies).some(arrival => arrival > event);
      for (const isCopy of hasCopy ? [false, true] : [false]) {
        const key = `${message.n} ${isCopy}`;
        this.tokens.set(key, former.get(key) ?? this.tokens.get(key) ?? this.makeToken(message, isCopy));
      }
    }
    for (const [key, { element, trail }] of former) {
      if (!this.tokens.has(key)) for (const part of [element, trail]) part.remove();
    }
    this.showProposal(proposalIn(run.events[event + 1]));
    this.showAnswers(run.requests.answers.filter(answer =>
      answer.event <= event && times[answer.event] > times[event] - flightTime));
  }

  /** @param {{ from: string, event: number }[]} answers */
  showAnswers(answers) {
    for (const { element } of this.answers) element.remove();
    this.answers = answers.map(answer =>
      ({ ...answer, element: messageSymbol({ kind: "other", isReply: true, label: "done" }) }));
    this.element.append(...this.answers.map(answer => answer.element));
  }

  /**
   * @param {Message} message
   * @param {boolean} isCopy
   * @returns {Token}
   */
  makeToken(message, isCopy) {
    const title = `${message.by} → ${message.to}: ${message.text}`;
    const look = lookOf(message, this.timeline.run, this.isSimple);
    const element = svg("g", { class: "flight", "data-part": `${message.by}>${message.to}` },
      svg("circle", { class: "target", r: 18 }), this.arrowhead(message, look), messageSymbol(look),
      svg("path", { class: "cross", d: crossShape }));
    const trail = svg("path", { class: "trail" });
    if (!this.isSimple && !isCopy) {
      setAttributes(element, { "data-message": message.n, role: "button", tabindex: 0 });
      element.prepend(svg("title", {}, title));
    }
    this.element.prepend(trail);
    this.element.append(element);
    // Messages on the same link wait behind each other.
    const ahead = [...this.tokens.values()].filter(({ message: other }) =>
      other.by === message.by && other.to === message.to && other.n !== message.n).length;
    return { message, element, trail, isCopy, waitsAt: 0.56 - 0.15 * Math.min(ahead, 3) };
  }

  /**
   * @param {Message} message
   * @param {Look} look
   * @returns {SVGElement} An arrowhead in front of the message's symbol, which points to the receiver.
   */
  arrowhead({ by, to }, look) {
    const [start, end, { width, height }] = [this.ring.point(by), this.ring.point(to), symbolSize(look)];
    const angle = Math.atan2(end.y - start.y, end.x - start.x);
    const edge = Math.min(width / Math.abs(Math.cos(angle)), (height + 10) / Math.abs(Math.sin(angle))) / 2;
    const transform = `rotate(${angle * 180 / Math.PI})`;
    return svg("path", { class: "arrowhead", d: `M0 0H${edge + 11}m-6 -5l6 5l-6 5`, transform });
  }

  /** @param {{ label: string, to: string } | null} proposal */
  showProposal(proposal) {
    this.proposal?.element.remove();
    this.proposal = proposal && { to: proposal.to, element: messageSymbol({ kind: "other", label: proposal.label }) };
    if (this.proposal) this.element.append(this.proposal.element);
  }

  /**
   * Moves the symbols.
   * @param {number | null} time The animation time, or null for a still picture.
   */
  draw(time) {
    for (const token of this.tokens.values()) this.move(token, time);
    const { times } = this.timeline;
    // These are not recorded as messages, so they appear only while they move.
    /** @type {(element: SVGElement, ends: string[], start: number) => void} */
    const fly = (element, [from, to], start) => {
      const fraction = time === null ? 0 : clamped((time - start) / flightTime);
      const display = fraction > 0 && fraction < 1 ? "inline" : "none";
      setAttributes(element, { transform: translation(this.ring.along(from, to, fraction)), display });
    };
    for (const { element, from, event } of this.answers) fly(element, [from, proposer], times[event]);
    if (this.proposal) fly(this.proposal.element, [proposer, this.proposal.to], times[this.event + 1] - flightTime);
  }

  /**
   * @param {Token} token
   * @param {number | null} time
   */
  move({ message, element, trail, waitsAt, isCopy }, time) {
    const { times } = this.timeline;
    const { by, to, sentIn, lostIn = Infinity, arrivals, copies } = message;
    const half = flightTime / 2;
    let [fraction, isLost, isGone] = [waitsAt, lostIn <= this.event, lostIn < this.event];
    if (time !== null) {
      const arrival = isCopy ? arrivals.find(number => number > this.event) : arrivals[copies];
      const approach = arrival === undefined ? 0 : clamped(1 - (times[arrival] - time) / half);
      fraction = waitsAt * clamped((time - times[sentIn]) / half) + (1 - waitsAt) * approach;
      const lostAt = isLost ? Math.max(times[lostIn], times[sentIn] + half) : Infinity;
      [isLost, isGone] = [time >= lostAt, time >= lostAt + crossTime];
    }
    element.classList.toggle("lost", isLost);
    const [start, point] = [0, fraction].map(part => this.ring.along(by, to, part));
    const display = isGone ? "none" : "inline";
    setAttributes(element, { transform: translation(point), display });
    setAttributes(trail, { d: `M${start.x} ${start.y}L${point.x} ${point.y}`, display });
  }
}
