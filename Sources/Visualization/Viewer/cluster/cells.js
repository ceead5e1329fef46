// The cells of one server's log: its snapshot and its entries.

import { isConfiguration } from "../configuration.js";
import { html } from "../dom.js";
import { commandIn } from "./symbols.js";

/** @import { Entry, Moment, Server } from "../types.js" */

/**
 * Returns the cells for a beginner, which are those of the clients' commands.
 * @param {Server} server
 * @param {Moment} moment
 * @returns {HTMLElement[]}
 */
export function commandCells(server, moment) {
  const cells = server.entries.flatMap((entry, place) => {
    const command = commandIn(entry);
    return command ? [entryCell(server, server.base[0] + place + 1, entry, moment, command)] : [];
  });
  while (cells.length < 4) cells.push(html("td"));
  return cells;
}

/**
 * @param {Server} server
 * @param {number[]} indexes
 * @param {boolean} isWide Whether there is room for the entries' contents.
 * @param {Moment} moment
 * @returns {HTMLElement[]}
 */
export function entryCells(server, indexes, isWide, moment) {
  const [base, term] = server.base;
  const cells = indexes.filter(index => index > base).map(index => {
    const entry = server.entry(index);
    // A gap in a log is recorded as an entry of term 0.
    if (!entry?.[0]) return html("td", { "data-part": `${server.name}:${index}` });
    const content = isWide ? commandIn(entry) ?? kindOf(server, index) : undefined;
    return entryCell(server, index, entry, moment, String(entry[0]), ...(content ? [html("small", {}, content)] : []));
  });
  if (cells.length === indexes.length) return cells;
  const extent = `through index ${base}, term ${term}`;
  const attributes = {
    class: "snapshot", colspan: indexes.length - cells.length, title: `snapshot ${extent}`,
    "data-part": `${server.name}:snapshot`,
  };
  return [html("td", attributes, "snapshot", html("small", {}, extent)), ...cells];
}

/**
 * Names an entry that is not a command. The two configurations of a joint change have the paper's names.
 * @param {Server} server
 * @param {number} index
 * @returns {string | undefined}
 */
function kindOf({ entries, base }, index) {
  const upToIt = entries.slice(0, index - base[0]);
  switch (upToIt.at(-1)?.[3]) {
    case "noop": return "no-op";
    case "joint": return "old+new";
    case "configuration": return upToIt.filter(isConfiguration).at(-2)?.[3] === "joint" ? "new" : "config";
    default: return undefined;
  }
}

/**
 * @param {Server} server
 * @param {number} index
 * @param {Entry} entry
 * @param {Moment} moment
 * @param {...(Node | string)} children
 * @returns {HTMLElement}
 */
function entryCell(server, index, [term, content, label, kind], moment, ...children) {
  const [look, stage] = stageOf(server, index, moment);
  const title = `${label ?? content}, ${moment.run.presentation.termName} ${term}, ${stage}`;
  const classes = `entry term${term % 6} ${look}${kind === "noop" ? " noop" : ""}`;
  return html("td", { class: classes, title, "data-part": `${server.name}:${index}` }, ...children);
}

/**
 * @param {Server} server
 * @param {number} index
 * @param {Moment} moment
 * @returns {[look: string, text: string]} The state of an entry, as classes for its cell and in words.
 */
function stageOf(server, index, { run, event }) {
  const { captions, persistsCommitIndex } = run.presentation;
  if (index <= (!server.isUp && persistsCommitIndex ? server.commitAtCrash : server.commit)) {
    return index <= server.applied ? ["committed applied", "committed and applied"] : ["committed", captions.committed];
  }
  const isReplicated = run.commitment.includes(server, index, event);
  return isReplicated ? ["elsewhere", captions.replicated] : ["", captions.uncommitted];
}
