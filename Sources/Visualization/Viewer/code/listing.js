// Draws one function with the lines that an event executed.

import { html } from "../dom.js";
import { locationOf } from "./focus.js";
import { codeLines } from "./lines.js";

/** @import { CodePath, SourceFunction } from "../types.js" */
/** @import { CodeLine, Piece } from "./lines.js" */

/** This many consecutive lines that did not run are folded. */
const minFoldedLines = 5;

/** The symbol and the description of a line in each state. */
const lineMarks = {
  ran: ["●", "ran"], failed: ["↩", "ran"], unknown: ["?", "may have run"],
  skipped: ["", "did not run"], blank: ["", ""],
};

/**
 * Returns a fold with a function. Its lines are drawn when it is first opened.
 * @param {SourceFunction} subject
 * @param {CodePath} path
 * @param {{ isOpen?: boolean, isRefusal?: boolean }} options
 * @returns {HTMLElement}
 */
export function functionFold(subject, path, { isOpen = false, isRefusal = false } = {}) {
  const location = subject.address ? locationOf(subject) : `${subject.path}:${subject.line}`;
  const fold = html("details", { class: "function" },
    html("summary", {}, html("code", {}, subject.name), " ", html("span", {}, location)));
  const draw = () => {
    if (!fold.open || fold.children.length > 1) return;
    fold.append(introduction(subject), listing(codeLines(subject, path, isRefusal)));
  };
  fold.addEventListener("toggle", draw);
  fold.open = isOpen;
  draw();
  return fold;
}

/**
 * @param {SourceFunction} subject
 * @returns {HTMLElement}
 */
function introduction({ summary, address }) {
  const link = address ? [" ", html("a", { href: address, target: "_top" }, "Source")] : [];
  return html("p", { class: "purpose" }, ...withCodeSpans(summary), ...link);
}

/**
 * @param {CodeLine[]} lines
 * @returns {HTMLElement}
 */
function listing(lines) {
  /** @type {CodeLine[][]} */
  const groups = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (line.state === "skipped" && last?.[0].state === "skipped") last.push(line);
    else groups.push([line]);
  }
  return html("div", { class: "source" }, ...groups.flatMap(group => {
    const rows = group.flatMap(lineElements);
    if (group.length < minFoldedLines) return rows;
    return [html("details", {}, html("summary", {}, `${group.length} lines that did not run`), ...rows)];
  }));
}

/**
 * @param {CodeLine} line
 * @returns {HTMLElement[]} The line, preceded by its comment.
 */
function lineElements({ number, state, label, pieces, comment, indentation }) {
  const [symbol, description] = lineMarks[state];
  const style = `--indentation: ${indentation}`;
  const mark = html("span", description ? { role: "img", "aria-label": description } : {}, symbol);
  const code = html("code", {}, ...pieces.map(piece => pieceNode(piece, state)));
  const content = label ? html("div", {}, code, " ", html("strong", {}, label)) : html("div", {}, code);
  const row = html("div", { class: `line ${state}`, style, "data-line": number }, mark, content);
  return comment ? [html("p", { class: `remark ${state}`, style }, ...withCodeSpans(comment)), row] : [row];
}

/**
 * @param {Piece} piece
 * @param {CodeLine["state"]} state
 * @returns {Node | string}
 */
function pieceNode({ text, mark, isKeyword, isComment }, state) {
  if (isComment) return html("i", {}, text);
  const node = isKeyword ? html("b", {}, text) : text;
  if (mark === "unknown") return html("u", { title: "The counters cannot tell whether this ran." }, node);
  return mark === "skipped" && state !== "skipped" ? html("s", {}, node) : node;
}

/**
 * @param {string} text
 * @returns {(Node | string)[]}
 */
function withCodeSpans(text) {
  return text.split(/`([^`]+)`/).map((part, place) => place % 2 === 0 ? part : html("code", {}, part));
}
