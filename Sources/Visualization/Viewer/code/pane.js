// The pane beside the picture that shows the code of one event. `CodeListing.swift` adds its data to a recording.

import { captionOf } from "../cluster/caption.js";
import { find, html, isEmbedded } from "../dom.js";
import { changesOf } from "./changes.js";
import { decidingPath, focusOfStep, mentions } from "./focus.js";
import { functionFold } from "./listing.js";
import { valueSections } from "./values.js";

/** @import { CodePath, RunEvent, Source } from "../types.js" */
/** @import { Focus, Subject } from "./focus.js" */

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
    /** @type {Focus | undefined} The event that the step is about, until the reader selects another. */
    this.focus = undefined;
    /** @type {Focus & { functionName: string } | undefined} That event, and the function that the step names. */
    this.stepFocus = undefined;
    /** The name or location of the function that a link asks for. */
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
    const isDefault = isLast && (this.focus || !this.events.length);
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
   * Offers the events of a scenario's step, and picks the one that the step is about.
   * @param {number} first
   * @param {Subject} subject
   * @param {string} wanted The function that a link asks for, if any.
   * @returns {boolean} False if no event executes the wanted function.
   */
  openStep(first, subject, wanted = "") {
    if (!this.source) return true;
    this.wanted = wanted;
    this.focus = focusOfStep(this.viewer.run, first, subject, wanted);
    this.stepFocus = this.focus && { ...this.focus, functionName: subject.functionName };
    this.list(first);
    return !wanted || this.focus !== undefined;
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
    // During an animation, the picture passes the step's event. The remark would flicker if it followed that.
    find(this.element, ".code-moment").hidden = !event || event !== this.focus?.event || event === this.events.at(-1);
    if (event !== this.shown) this.draw(source, event);
    this.shown = event;
  }

  /** @returns {RunEvent | undefined} Events such as a lost message run no code, so the one before them stays. */
  currentEvent() {
    const { run, selected, stage } = this.viewer;
    // Nobody could read the code of each event in an animation.
    if (this.focus && (stage.playback.isPlaying || selected === run.events.length - 1)) return this.focus.event;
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
    find(element, ".values").replaceChildren(...event ? valueSections(run, source, event) : []);
    if (event?.executed?.length) this.drawFunctions(source, event);
    else find(element, ".functions").replaceChildren(html("p", {}, this.reasonForNoCode(event)));
  }

  /**
   * Shows the function that decided the event, and folds the others.
   * @param {Source} source
   * @param {RunEvent} event
   */
  drawFunctions(source, event) {
    const paths = (event.executed ?? []).map(index => source.paths[index]);
    const { change, functionName } = event === this.stepFocus?.event
      ? this.stepFocus : { change: changesOf(this.viewer.run, event)[0], functionName: "" };
    const deciding = decidingPath(source, { event, change }, this.wanted || functionName);
    // Only then does a failed guard explain the event. An acknowledgment that commits nothing is a refusal too.
    const isRefusal = ["rejection", "refusal", "acknowledgment"].includes(change.kind);
    const first = functionFold(source.functions[deciding.function], deciding, { isOpen: true, isRefusal });
    const place = (/** @type {CodePath} */ path) =>
      ["lesson", "earlierLesson", "given"].indexOf(source.functions[path.function].origin);
    const rest = paths.filter(path => path !== deciding).sort((one, other) => place(one) - place(other))
      .map(path => functionFold(source.functions[path.function], path));
    const label = `${rest.length} more function${rest.length === 1 ? "" : "s"} ran`;
    const functions = find(this.element, ".functions");
    functions.replaceChildren(first);
    if (rest.length) functions.append(html("details", { class: "others" }, html("summary", {}, label), ...rest));
    // Scrolls only as far as is needed to show the line that decided.
    const line = first.querySelector(".line.failed")
      ?? [...first.querySelectorAll(".line.ran")].filter(row => mentions(row.textContent ?? "", change)).at(-1);
    if (change.kind === "truncation") line?.classList.add("truncating");
    functions.scrollTop = 0;
    const { bottom = 0, height = 0 } = line?.getBoundingClientRect() ?? {};
    functions.scrollTop = bottom + 1.5 * height - functions.getBoundingClientRect().bottom;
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
