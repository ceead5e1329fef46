// The small table below the logs, with what a lesson shows of each server or group.

import { html } from "../dom.js";
import { mostAdvanced } from "./groups.js";

/** @import { Moment, Server } from "../types.js" */

/**
 * @param {Server[]} servers
 * @param {Moment} moment
 * @returns {HTMLElement[]} A table with a row for each server, if the lesson has any fields.
 */
export function serverTable(servers, moment) {
  return fieldTable(servers.map(server => [server.name, server]), moment);
}

/**
 * @param {Moment} moment
 * @returns {HTMLElement[]} A table with a row for each group after the first, if the lesson follows one of their cells.
 */
export function groupTable(moment) {
  const { groups, focusedCell } = moment.run.presentation;
  if (!focusedCell) return [];
  return fieldTable(groups.slice(1).map(({ name, servers }) => [name, mostAdvanced(servers, moment.state)]), moment);
}

/**
 * @param {[name: string, server: Server][]} owners
 * @param {Moment} moment
 * @returns {HTMLElement[]}
 */
function fieldTable(owners, moment) {
  const fields = owners.map(([, server]) => fieldsOf(server, moment));
  const labels = [...new Set(fields.flatMap(row => [...row.keys()]))];
  if (!labels.length) return [];
  const head = html("tr", {}, html("td"), ...labels.map(label => html("th", { scope: "col" }, label)));
  const rows = owners.map(([name, { isUp }], place) => html("tr", {}, html("th", { scope: "row" }, name),
    ...labels.map((label, column) => html("td", { "data-part": `${name}:${label}` },
      isUp ? fields[place].get(label) || "–" : column ? "" : "down"))));
  return [html("table", { class: "summary states" }, head, ...rows)];
}

/**
 * @param {Server} server
 * @param {Moment} moment
 * @returns {Map<string, string>}
 */
function fieldsOf({ name, role, marks, sticky, timers }, { run, event, state }) {
  const timeLeft = (/** @type {number} */ until) => Math.ceil((until - run.events[event].at) / 1e6);
  const fields = new Map(marks.flatMap(mark => mark[0] === "field" ? [[mark[1], mark[2]]] : []));
  const showsReads = run.presentation.shows("reads");
  if (showsReads) {
    const reads = run.requests.reads.filter(({ message, since, until }) =>
      message.to === name && since <= event && event < until);
    fields.set("waiting reads", reads.map(({ message }) => `${message.by}’s #${message.fields.request}`).join(", "));
  }
  // Every row gets these columns, so that their order does not depend on which server has a countdown.
  const countdowns = [...state.servers.values()].flatMap(other => other.marks.filter(mark => mark[0] === "countdown"));
  for (const [, label] of countdowns) fields.set(label, "");
  for (const [kind, label, until] of marks) {
    if (kind === "countdown") fields.set(label, timeLeft(until) > 0 ? `${timeLeft(until)} ms left` : "none");
  }
  // A lease rests on the followers' stickiness.
  if (showsReads && countdowns.length && role !== "leader") {
    const duration = timers.stickiness === undefined ? "yet" : `for ${timeLeft(timers.stickiness)} ms`;
    fields.set("promise", sticky ? `no vote ${duration}` : "none");
  }
  return fields;
}
