// The menu that opens when the user selects a server or a message in the picture.

import { find, html } from "../dom.js";
import { commandIn } from "./symbols.js";

/** @import { ClusterState, Entry, Message, Server } from "../types.js" */
/** @import { Playback } from "./playback.js" */

/**
 * Something that the user can do. Unavailable actions keep their place in the menu, so that no button ever moves.
 * @typedef {{ label: string, command: string, isPossible: boolean, isExpert?: boolean, isSmall?: boolean }} Action
 */

/**
 * What a live run offers.
 * @typedef {object} Actions
 * @property {(name: string, state: ClusterState) => Action[]} forServer
 * @property {(message: Message, state: ClusterState, event: number) => Action[]} forMessage
 * @property {(command: string, wasPlaying: boolean) => void} perform
 */

/** @typedef {[label: string, value: string | number]} Field */

export class Inspector {
  /**
   * @param {HTMLElement} area The element that contains the picture and the menu.
   * @param {Playback} playback
   */
  constructor(area, playback) {
    this.area = area;
    this.playback = playback;
    this.element = find(area, ".inspector");
    /** @type {() => Actions | null} Returns null if the run cannot be changed. */
    this.actions = () => null;
    /** @type {SVGElement | null} */
    this.target = null;
    /** @type {(() => void) | null} Resumes the playback that opening the menu paused. */
    this.resume = null;
    // A message moves on between the press and the release of a button, so react to the press.
    document.addEventListener("pointerdown", event => this.choose(event));
    /** Whether the last press was in the menu. The release of the tap that opened it must not choose an action. */
    this.isPressed = false;
    this.element.addEventListener("click", event => {
      if (event.detail > 0 && !this.isPressed) event.stopPropagation();
    }, { capture: true });
    area.addEventListener("click", event => { if (event.detail === 0) this.choose(event); });
    area.addEventListener("keydown", event => {
      if (event.key === "Escape") this.dismiss();
      else if (event.key === "Enter" || event.key === " ") this.choose(event);
    });
  }

  /** @param {Event} event */
  choose(event) {
    const origin = /** @type {Element} */ (event.target);
    this.isPressed = event.composedPath().includes(this.element);
    if (this.isPressed) return;
    const target = origin.closest("[data-server], [data-message]");
    if (target instanceof SVGElement && this.area.contains(target) && target !== this.target) {
      event.preventDefault();
      return this.open(target);
    }
    // Another control decides for itself whether playback continues.
    if (origin.closest("button, select, input")) this.close();
    else this.dismiss();
  }

  /** @param {SVGElement} target */
  open(target) {
    const { playback } = this;
    if (playback.isPlaying) {
      const { isBounded } = playback;
      playback.pause();
      this.resume = () => playback.play(undefined, isBounded);
    }
    this.target?.classList.remove("inspected");
    this.target = target;
    target.classList.add("inspected");
    const { title, fields, actions } = this.describe(target.dataset);
    const close = html("button", { class: "close", "aria-label": "Close" }, "×");
    close.addEventListener("click", () => this.dismiss());
    this.element.replaceChildren(html("strong", {}, title),
      html("div", { class: "actions" }, ...actions.map(action => this.button(action))),
      html("dl", {}, ...fields.flatMap(([label, text]) => [html("dt", {}, label), html("dd", {}, String(text))])),
      ...(this.actions() ? [] : [html("p", {}, "This is a replay, so you cannot change it.")]), close);
    this.element.hidden = false;
    this.position(target);
    this.element.focus({ preventScroll: true });
  }

  /**
   * @param {DOMStringMap} target
   * @returns {{ title: string, fields: Field[], actions: Action[] }}
   */
  describe({ server: name = "", message: number }) {
    const { event, timeline: { run } } = this.playback;
    /** @type {ClusterState} */
    const state = run.worldAfter(event);
    const live = this.actions();
    const server = state.servers.get(name);
    if (server) {
      const title = `${name}: ${server.isUp ? run.presentation.serverName ?? server.role : server.role}`;
      return { title, fields: serverFields(server, run.presentation), actions: live?.forServer(name, state) ?? [] };
    }
    /** @type {Message} */
    const message = run.messages.get(Number(number));
    const title = `${message.by} → ${message.to}: ${messageName(message)}`;
    return { title, fields: messageFields(message, run), actions: live?.forMessage(message, state, event) ?? [] };
  }

  /**
   * @param {Action} action
   * @returns {HTMLElement}
   */
  button({ label, command, isPossible, isExpert, isSmall }) {
    const look = isExpert ? "expert" : isSmall ? "small" : "";
    const button = html("button", { "data-order": command, class: look }, label);
    button.disabled = !isPossible;
    button.addEventListener("click", () => {
      const wasPlaying = this.resume !== null && !this.playback.isBounded;
      this.close();
      this.actions()?.perform(command, wasPlaying);
    });
    return button;
  }

  /**
   * Puts the menu next to its target, on the side that faces the center of the picture if there is room.
   * @param {SVGElement} target
   */
  position(target) {
    const area = this.area.getBoundingClientRect();
    const box = find(target, "circle").getBoundingClientRect();
    const { offsetWidth: width, offsetHeight: height, style } = this.element;
    const above = box.top - area.top - height - 10;
    const isBelow = above < 0 || box.top + box.bottom < area.top + area.bottom;
    const left = (box.left + box.right - width) / 2 - area.left;
    style.left = `${Math.max(0, Math.min(left, area.width - width))}px`;
    const lowest = Math.max(0, Math.min(innerHeight, document.body.offsetHeight - scrollY) - area.top - height);
    style.top = `${Math.min(isBelow ? box.bottom - area.top + 10 : above, lowest)}px`;
  }

  /** Closes the menu, and leaves playback paused. */
  close() {
    if (this.element.contains(document.activeElement)) this.target?.focus({ preventScroll: true });
    this.target?.classList.remove("inspected");
    this.element.replaceChildren();
    [this.element.hidden, this.target, this.resume] = [true, null, null];
  }

  /** Closes the menu, and resumes playback if opening the menu paused it. */
  dismiss() {
    const { resume } = this;
    this.close();
    resume?.();
  }
}

/**
 * @param {Server} server
 * @param {Presentation} presentation
 * @returns {Field[]}
 */
function serverFields(server, { serverName, termName }) {
  const { term, vote, lastIndex, commit, applied, isUp, sticky, details = [] } = server;
  if (serverName) return [[termName, term], ["last index", lastIndex], ...details];
  /** @type {Field[]} */
  const volatile = isUp ? [["commitIndex", commit], ["lastApplied", applied]] : [];
  // A faulty server may not have saved all of this.
  if (!isUp && term > 0) volatile.push(["as of", "just before the crash"]);
  if (sticky) volatile.push(["sticky", "ignores candidates"]);
  return [["currentTerm", term], ["votedFor", vote ?? "none"], ["last index", lastIndex], ...volatile, ...details];
}

/**
 * @param {Message} message
 * @returns {string}
 */
export function messageName({ name, kind, fields, refusal }) {
  const remark = refusal ? " (refusal)" : fields.entries === 0 ? " (heartbeat)" : "";
  return name ?? kind.replace(/Reply$/, " reply") + remark;
}

/**
 * @param {Message} message
 * @param {Run} run
 * @returns {Field[]}
 */
export function messageFields(message, run) {
  const { entries: count, prevLogIndex = 0 } = message.fields;
  const fields = Object.fromEntries(Object.entries(message.fields).map(([name, value]) => [name, String(value)]));
  if (message.kind === "AppendEntries" && count) {
    // A recording has only the number of entries. They are in the sender's log.
    const sender = run.worldAfter(message.sentIn).servers.get(message.by);
    /** @type {(Entry | undefined)[]} */
    const entries = Array.from({ length: Math.min(count, 4) }, (_, place) => sender?.entry(prevLogIndex + 1 + place));
    const texts = entries.map(entry => entry ? `${commandIn(entry) ?? entry[1]} (term ${entry[0]})` : "?");
    fields.entries = texts.join(", ") + (count > texts.length ? `, and ${count - texts.length} more` : "");
  }
  // A PreVote carries only the term that it proposes, and a client's message none.
  const hasTerm = message.term !== undefined && message.kind !== "PreVote";
  return Object.entries(hasTerm ? { term: String(message.term), ...fields } : fields);
}
