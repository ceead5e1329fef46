// What each server has on its disk, below the log in its memory.

import { html, setAttributes } from "../dom.js";
import { commandIn } from "./symbols.js";

/** @import { Server } from "../types.js" */

/** The words for each state of data on a disk. */
const diskStates = { synced: "synced", unsynced: "written, not synced", lost: "lost in the crash" };

/**
 * @param {Server} server
 * @param {number[]} indexes
 * @returns {HTMLElement}
 */
export function diskRow(server, indexes) {
  const { written, synced, ballot, syncedBallot, lost } = server.disk;
  const cell = (/** @type {keyof diskStates} */ state, /** @type {string} */ text) =>
    html("td", { class: state, title: diskStates[state] }, text);
  const cells = indexes.map(index => {
    const isLost = index > server.lastIndex;
    const entry = isLost ? lost[index - server.lastIndex - 1] : server.entry(index);
    if (!entry || (!isLost && index > written)) return html("td");
    const content = commandIn(entry) ?? (entry[3] === "noop" ? "no-op" : "");
    return cell(isLost ? "lost" : index <= synced ? "synced" : "unsynced", indexes.length <= 8 ? content : "");
  }).map((element, place) => setAttributes(element, { "data-part": `${server.name}:disk ${indexes[place]}` }));
  return html("tr", { class: "disk" }, html("th", { scope: "row", "aria-label": `${server.name}’s disk` }, "disk"),
    ...cells, ballot ? cell(ballot === syncedBallot ? "synced" : "unsynced", ballot) : html("td"));
}

/**
 * @param {HTMLElement} table The logs.
 * @returns {HTMLElement} A key to the states that the table has.
 */
export function diskKey(table) {
  return html("p", { class: "key disk" }, "Below each server’s memory is its disk: ",
    ...Object.entries(diskStates).filter(([state]) => table.querySelector(`.disk .${state}`))
      .map(([state, text]) => html("span", { class: state }, text)));
}
