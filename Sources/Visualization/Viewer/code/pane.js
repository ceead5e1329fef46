// The pane beside the picture that shows the code of one event. `CodeListing.swift` adds its data to a recording.

import { captionOf } from "../cluster/caption.js";
import { find, html, isEmbedded } from "../dom.js";
import { functionFold } from "./listing.js";
import { isFunctionNamed, isOwnDecision, mainEvent, rankedPaths } from "./ranking.js";

/** @import { CodePath, RunEvent, Source } from "../types.js" */

/** How many of an event's functions are unfolded, whichever lesson they are from. */
const minOpenFunctions = 3;

export class CodePane {
  /** @param {Viewer} viewer */
  constructor(viewer) {
    this.viewer = viewer;
    this.element = find(viewer.element, ".code");
    this.toggle = find(document, ".code-toggle");
    /** @type {HTMLSelectElement} */
    this.menu = find(this.element, "select");
    /** Whether the reader has asked for code that reveals solutions. A lesson embeds scenarios above its warning. */
    this.isRequested = !isEmbedded && document.documentElement.classList.contains("reader");
    /** @type {RunEvent[]} The events that the menu lists. */
    this.events = [];
    /** @type {RunEvent | undefined} The event that the step is about, until the reader selects another. */
    this.mainEvent = undefined;
    /** The name or location of the function to show first. */
    this.wanted = "";
    /** @type {RunEvent | undefined | null} Null if nothing has been drawn. */
    this.shown = null;
    this.connect();
  }

  connect() {
    const { element, menu, viewer } = this;
    menu.addEventListener("change", () => viewer.select(Number(menu.value)));
    for (const [name, offset] of Object.entries({ earlier: -1, later: 1 })) {
      find(element, `[name=${name}]`).addEventListener("click", () => {
        const event = this.events[menu.selectedIndex + offset];
        if (event) viewer.select(event.number);
      });
    }
    find(this.toggle, "button").addEventListener("click", () => {
      this.isRequested = !this.isRequested;
      viewer.rests();
    });
  }

  /** @returns {Source | null} */
  get source() { return this.viewer.run.source; }

  get isVisible() { return this.source !== null && (this.isRequested || !this.source.warning); }

  /** @returns {{ code?: string, event?: number }} What an address needs to reopen the pane as it is. */
  get addressFields() {
    if (!this.isVisible) return {};
    const isLast = this.viewer.selected === this.viewer.run.events.length - 1;
    const isDefault = isLast && (this.mainEvent || !this.events.length);
    return { code: this.wanted || "on", event: isDefault ? undefined : this.viewer.selected };
  }

  /**
   * Offers the events from `first` on.
   * @param {number} first
   */
  list(first) {
    this.events = this.eventsFrom(first);
    const { run } = this.viewer;
    const words = new Words(run);
    const { serverName, groups } = run.presentation;
    find(this.element, ".notation").hidden = serverName !== null || groups.length > 1;
    this.menu.replaceChildren(...this.events.map((event, place) =>
      new Option(`${place + 1} of ${this.events.length}: ${words.event(event)}${replyOf(event)}`, `${event.number}`)));
    this.shown = null;
    this.update();
  }

  /**
   * Offers the events of a scenario's step, and picks the one that the step is about. A step that only draws a
   * conclusion can name a function that ran earlier.
   * @param {number} first
   * @param {string} wanted
   * @returns {boolean} False if no such event executes the wanted function.
   */
  openStep(first, wanted) {
    const { source } = this;
    if (!source) return true;
    const own = this.eventsFrom(first);
    this.wanted = wanted;
    this.mainEvent = mainEvent(source, own.length || !wanted ? own : this.eventsFrom(0), wanted);
    this.list(first);
    const path = this.mainEvent && rankedPaths(source, this.mainEvent, wanted)[0];
    return !wanted || (path !== undefined && isFunctionNamed(source.functions[path.function], wanted));
  }

  /**
   * @param {number} first
   * @returns {RunEvent[]} The events whose code is known.
   */
  eventsFrom(first) {
    return this.viewer.run.events.slice(first).filter((/** @type {RunEvent} */ event) => event.executed);
  }

  /** Follows the viewer's selection. */
  update() {
    const { viewer, source, isVisible } = this;
    this.toggle.hidden = !source?.warning;
    find(this.toggle, "span").textContent = source?.warning ?? "";
    find(this.toggle, "button").textContent = isVisible ? "Hide the code" : "Show the code";
    viewer.element.classList.toggle("with-code", isVisible);
    this.element.hidden = !isVisible;
    if (!source || !isVisible) return;
    const event = this.currentEvent();
    if (event !== this.shown) this.draw(source, event);
    this.shown = event;
  }

  /** @returns {RunEvent | undefined} Events such as a lost message run no code, so the one before them stays. */
  currentEvent() {
    const { run, selected, stage } = this.viewer;
    // Nobody could read the code of each event in an animation.
    if (this.mainEvent && (stage.playback.isPlaying || selected === run.events.length - 1)) return this.mainEvent;
    /** @type {RunEvent | undefined} */
    const event = run.lastHandled(selected);
    const isBeforeStep = run.isScripted && (event?.number ?? 0) < (this.events[0]?.number ?? Infinity);
    return isBeforeStep ? undefined : event;
  }

  /**
   * @param {Source} source
   * @param {RunEvent | undefined} event
   */
  draw(source, event) {
    const { element, menu, events, viewer: { run } } = this;
    menu.value = String(event?.number);
    find(element, ".code-events").hidden = events.length < 2;
    find(element, "[name=earlier]").setAttribute("aria-disabled", String(menu.selectedIndex <= 0));
    find(element, "[name=later]").setAttribute("aria-disabled", String(menu.selectedIndex === events.length - 1));
    const place = `${event?.executed && !events.includes(event) ? "Earlier, on" : "On"} ${event?.by}`;
    const caption = event && captionOf({ run, event: event.number, state: run.worldAfter(event.number) });
    find(element, "h2").replaceChildren(...event ? [html("span", {}, place), ` ${caption}${replyOf(event)}`] : []);
    const functions = find(element, ".functions");
    if (event?.executed?.length) functions.replaceChildren(...this.folds(source, event));
    else functions.replaceChildren(html("p", {}, this.reasonForNoCode(event)));
    functions.scrollTop = 0;
  }

  /**
   * @param {Source} source
   * @param {RunEvent} event
   * @returns {HTMLElement[]}
   */
  folds(source, event) {
    const paths = rankedPaths(source, event, this.wanted);
    const open = paths.filter((path, place) =>
      place < minOpenFunctions || isOwnDecision(source.functions[path.function]));
    const rest = paths.filter(path => !open.includes(path));
    const label = `${rest.length} more function${rest.length === 1 ? "" : "s"} ran`;
    const fold = (/** @type {CodePath} */ path) =>
      functionFold(source.functions[path.function], path, open.includes(path));
    const others = html("details", { class: "others" }, html("summary", {}, label), ...rest.map(fold));
    return rest.length ? [...open.map(fold), others] : open.map(fold);
  }

  /**
   * @param {RunEvent | undefined} event
   * @returns {string}
   */
  reasonForNoCode(event) {
    if (!event) return this.events.length ? "No code has run yet." : "No server or client runs any code in this step.";
    if (event.executed) return "This event runs none of the lesson’s code.";
    return event.number < (this.events[0]?.number ?? 0)
      ? "A long run has the code of its last events only."
      : "The code did not return from this event, so its lines are unknown. The terminal shows where it stopped.";
  }
}

/**
 * @param {RunEvent} event
 * @returns {string} A suffix with the reply to the event's message, if there is exactly one.
 */
function replyOf({ lines: [cause, ...effects] }) {
  const replies = effects.filter(({ to, kind = "" }) => to === cause.message?.by && /(Reply|Response)$/.test(kind));
  return replies.length === 1 ? ` ⇒ ${replies[0].text}` : "";
}
