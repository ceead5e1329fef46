// The legend, which explains the symbols that are on the screen.

import { find, html, isDisplayed, svg } from "../dom.js";
import { cellShape, crossShape, lockShape, messageSymbol } from "./symbols.js";

const sample = (/** @type {string} */ classes) =>
  svg("rect", { class: `sample ${classes}`, x: -8, y: -8, width: 16, height: 16, rx: 3 });
const sampleCell = (/** @type {string} */ style) =>
  cellShape(["", "", style, 1], { x: -9, y: -10, width: 18, height: 20 });
const sampleTimer = (/** @type {string} */ classes) => svg("path", { class: classes, d: "M0 -8A8 8 0 1 1 -8 0" });
const runningTimer = '.timer:not([stroke-dasharray^="0.000"])';

/**
 * The symbols, by the names that a recording's legend uses. The selector finds a symbol's uses. A message with a label
 * has no `path`, and needs no explanation.
 * @type {Record<string, [selector: string, shape: () => SVGElement] | undefined>}
 */
const legendSymbols = {
  timer: [`${runningTimer}:not(.countdown)`, () => sampleTimer("timer")],
  countdown: [`${runningTimer}.countdown`, () => sampleTimer("timer countdown")],
  sticky: [".sticky .lock", () => svg("path", { class: "lock", d: lockShape })],
  vote: [".token.vote:not(.reply) path", () => messageSymbol({ kind: "vote" })],
  heartbeat: [".token.heartbeat:not(.reply)", () => messageSymbol({ kind: "heartbeat" })],
  entries: [".token.entries:not(.reply)", () => messageSymbol({ kind: "entries" })],
  message: [".token.other:not(.reply) path", () => messageSymbol({ kind: "other" })],
  reply: [".token.reply:not(.refusal) path", () => messageSymbol({ kind: "other", isReply: true })],
  refusal: [".token.refusal path", () => messageSymbol({ kind: "other", isReply: true, isRefusal: true })],
  uncommitted: [".entry:not(.elsewhere, .committed)", () => sample("")],
  replicated: [".entry.elsewhere", () => sample("elsewhere")],
  committed: [".entry.committed:not(.applied)", () => sample("committed")],
  applied: [".entry.applied",
    () => svg("g", {}, sample("committed"), svg("path", { class: "check", d: "M-4 0l3 3l5 -6" }))],
  noop: [".entry.noop small", () => svg("g")],
  filledCell: [".cell.filled", () => sampleCell("filled")],
  stripedCell: [".cell.striped", () => sampleCell("striped")],
  emptyCell: [".cell.empty", () => sampleCell("empty")],
  lostMessage: [".lost .cross", () => svg("path", { class: "cross", d: crossShape })],
  cutLink: [".broken.link", () => svg("path", { class: "broken link", d: "M-11 0H11" })],
};

export class Legend {
  /**
   * @param {HTMLElement} viewer
   * @param {boolean} isSimple
   */
  constructor(viewer, isSimple) {
    this.viewer = viewer;
    this.isSimple = isSimple;
    /** @type {Set<string>} */
    this.listed = new Set();
  }

  /**
   * @param {Presentation} presentation
   * @param {boolean} isPlaying Messages come and go quickly, so no symbol is removed until playback stops.
   */
  update(presentation, isPlaying) {
    if (!isPlaying) this.listed.clear();
    const items = (presentation.legend.length ? presentation.legend : this.raftLegend(presentation))
      .concat([["sticky", "sticky: ignores candidates"]]).flatMap(([name, text]) => {
        const [selector, shape] = legendSymbols[name] ?? [];
        const use = selector && this.firstUse(selector);
        if (!shape || !(use || this.listed.has(name))) return [];
        this.listed.add(name);
        // A reply has the shape of its request.
        const symbol = (use && !isPlaying && use.closest(".reply")?.cloneNode(true)) || shape();
        return [html("li", {}, svg("svg", { viewBox: "-11 -11 22 22", "aria-hidden": "true" }, symbol), text)];
      });
    find(this.viewer, ".legend").replaceChildren(...items);
  }

  /**
   * @param {string} selector
   * @returns {Element | undefined}
   */
  firstUse(selector) {
    return [...this.viewer.querySelectorAll(`:is(.cluster, .log-table) ${selector}`)].find(isDisplayed);
  }

  /**
   * @param {Presentation} presentation
   * @returns {string[][]} Each symbol's name and text.
   */
  raftLegend({ captions }) {
    return [
      ["uncommitted", this.isSimple ? "appended" : captions.uncommitted], ["replicated", captions.replicated],
      ["committed", captions.committed], ["applied", "committed and applied"],
      ["noop", "no-op: a leader’s first entry"],
      ["timer", "election timer"], ["countdown", "lease"], ["cutLink", "cut link"], ["vote", "vote request"],
      ["entries", "entry"], ["heartbeat", "heartbeat"], ["message", "other message"], ["reply", "reply (hollow)"],
      ["refusal", "refusal"], ["lostMessage", "lost message"],
    ];
  }
}
