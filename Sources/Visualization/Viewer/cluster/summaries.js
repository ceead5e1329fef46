// The small tables below the logs: what a lesson shows of each server, and the latest requests.

import { html } from "../dom.js";
import { parseMessage } from "./formats.js";

/** @import { Moment, Server } from "../types.js" */

const maxRequests = 3;

/**
 * @param {Server[]} servers
 * @param {Moment} moment
 * @returns {HTMLElement[]} A table with a row for each server, if the lesson has any fields.
 */
export function serverTable(servers, moment) {
  const fields = servers.map(server => fieldsOf(server, moment));
  const labels = [...new Set(fields.flatMap(row => [...row.keys()]))];
  if (!labels.length) return [];
  const head = html("tr", {}, html("td"), ...labels.map(label => html("th", { scope: "col" }, label)));
  const rows = servers.map(({ name, isUp }, place) => html("tr", {}, html("th", { scope: "row" }, name),
    ...labels.map((label, column) => html("td", {}, isUp ? fields[place].get(label) || "–" : column ? "" : "down"))));
  return [html("table", { class: "summary states" }, head, ...rows)];
}

/**
 * @param {Server} server
 * @param {Moment} moment
 * @returns {Map<string, string>}
 */
function fieldsOf({ name, marks }, { run, event }) {
  const fields = new Map(marks.flatMap(mark => mark[0] === "field" ? [[mark[1], mark[2]]] : []));
  if (run.presentation.shows("reads")) {
    const reads = run.requests.reads.filter(({ message, since, until }) =>
      message.to === name && since <= event && event < until);
    fields.set("waiting reads", reads.map(({ message }) =>
      `${message.by}’s #${parseMessage(message, run.presentation).fields.request}`).join(", "));
  }
  for (const [kind, label, until] of marks) {
    if (kind !== "countdown") continue;
    const left = Math.ceil((until - run.events[event].at) / 1e6);
    fields.set(label, left > 0 ? `${left} ms left` : "none");
  }
  return fields;
}

/**
 * @param {Moment} moment
 * @returns {HTMLElement[]} A table of the latest requests, if there are any.
 */
export function requestTable({ run, event }) {
  const rows = run.requests.latest(event, maxRequests).map(({ by, text, status }) => html("tr", {},
    html("th", { scope: "row" }, by), html("td", {}, text), html("td", { class: status.stage }, status.text)));
  return rows.length ? [html("table", { class: "summary requests" }, html("caption", {}, "Requests"), ...rows)] : [];
}
