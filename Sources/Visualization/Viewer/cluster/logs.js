// The table of the servers' logs, with one column per index and one color per term.

import { latestIn } from "../configuration.js";
import { html, setAttributes } from "../dom.js";
import { commandCells, entryCells } from "./cells.js";
import { diskKey, diskRow } from "./disks.js";
import { quorumTable } from "./quorums.js";
import { groupTable, serverTable } from "./summaries.js";

/** @import { Moment, Server, Span } from "../types.js" */

/** The limits on the number of columns. Entries have labels only up to `maxWideColumns`. */
const [minColumns, maxWideColumns, maxColumns] = [6, 8, 14];

/**
 * Returns the tables for each Raft group, because indexes and terms mean something only within a group.
 * @param {Moment} moment
 * @param {boolean} isSimple Whether to show only the clients' commands, without indexes and no-op entries.
 * @returns {HTMLElement[]}
 */
export function logTables(moment, isSimple) {
  const all = [...moment.state.servers.values()];
  const { presentation } = moment.run;
  const { groups, captions } = presentation;
  if (presentation.shows("votes") && all.every(server => server.lastIndex === 0)) return [];
  const blocks = groups.length
    ? groups.map(({ name, servers }) => ({ title: name, servers: all.filter(server => servers.includes(server.name)) }))
    : [{ title: isSimple && all.length === 1 ? "Log" : "Logs", servers: all }];
  if (isSimple) {
    return blocks.map(({ title, servers }) => html("table", { class: "logs" }, html("caption", {}, title),
      ...servers.map(server => logRow(server, commandCells(server, moment)))));
  }
  const summary = groupTable(moment);
  const tables = blocks.flatMap(({ title, servers }, place) => {
    const caption = html("caption", {}, `${title} `, html("span", {}, place === 0 ? captions.logs : ""));
    const leader = presentation.shows("progress") ? latestIn("leader", servers) : undefined;
    // If a lesson draws marks, its details are left to the server's menu.
    const details = servers.filter(server => !server.marks.length).flatMap(({ name, details = [] }) =>
      details.map(([label, text]) => html("p", { class: "details" }, html("b", {}, `${name} ${label}`), ` ${text}`)));
    const table = logTable(servers, leader, caption, moment);
    return [
      table,
      ...(leader?.followers.length ? [progressKey(leader)] : []),
      ...(presentation.shows("disks") ? [diskKey(table)] : []),
      ...(presentation.shows("quorums") ? quorumTable(servers, moment.state.cut) : []),
      ...(summary.length ? [] : serverTable(servers, moment)),
      ...details,
    ];
  });
  return summary.length ? [...summary, html("div", { class: "expert" }, ...tables)] : tables;
}

/**
 * @param {Server[]} servers
 * @param {Server | undefined} leader The server whose `matchIndex` and `nextIndex` to mark.
 * @param {HTMLElement} caption
 * @param {Moment} moment
 * @returns {HTMLElement}
 */
function logTable(servers, leader, caption, moment) {
  const { presentation } = moment.run;
  const showsDisks = presentation.shows("disks");
  const indexes = visibleIndexes(servers, presentation);
  const side = (/** @type {"th" | "td"} */ tag, /** @type {string} */ text) => html(tag, { class: "commit" }, text);
  const head = html("tr", {}, html("th", { scope: "row" }, "index"),
    ...indexes.map(index => html("th", { scope: "col" }, String(index))),
    ...(showsDisks ? [side("th", "term, vote")] : []), side("th", presentation.captions.commitIndex));
  const rows = servers.flatMap(server => {
    const isForgotten = showsDisks && !server.isUp;
    const cells = isForgotten
      ? [html("td", { class: "forgotten", colspan: indexes.length }, server.disk.ballot ? "memory is lost" : "")]
      : entryCells(server, indexes, indexes.length <= maxWideColumns, moment);
    const row = logRow(server, [
      ...cells, ...(showsDisks ? [side("td", server.isUp ? server.ballot : "–")] : []),
      setAttributes(side("td", server.isUp ? String(server.commit) : "–"), { "data-part": `${server.name}:commit` }),
    ]);
    const progress = leader?.followers.find(([name]) => name === server.name);
    if (progress) markProgress(row, indexes, progress);
    return [row, ...(showsDisks ? [diskRow(server, indexes)] : []), ...spanRow(server, indexes)];
  });
  const classes = ["logs", indexes[0] > 90 ? "long" : "", ...presentation.subjects.map(name => `with-${name}`)];
  return html("table", { class: classes.join(" "), style: `--servers: ${servers.length}` }, caption, head, ...rows);
}

/**
 * Returns the last indexes of the logs. If a lesson labels its entries, there are few enough to show the labels.
 * @param {Server[]} servers
 * @param {Presentation} presentation
 * @returns {number[]}
 */
function visibleIndexes(servers, presentation) {
  const room = presentation.shows("progress") ? 1 : 0;
  const ends = servers.flatMap(server => [server.lastIndex + room, ...spansOf(server).map(span => span[4])]);
  const last = Math.max(minColumns, ...ends);
  const hasLabels = servers.some(server => server.entries.some(entry => entry[2]));
  const count = Math.min(last, hasLabels ? maxWideColumns : maxColumns);
  return Array.from({ length: count }, (_, place) => last - count + 1 + place);
}

/**
 * @param {Server} server
 * @param {HTMLElement[]} cells
 * @returns {HTMLElement}
 */
function logRow({ name, isUp }, cells) {
  return html("tr", { class: isUp ? "log" : "log down" }, html("th", { scope: "row" }, name), ...cells);
}

/**
 * Marks two cells of a follower's row. The server's name stands for the indexes before the first column.
 * @param {HTMLElement} row
 * @param {number[]} indexes
 * @param {[name: string, matchIndex: number, nextIndex: number]} progress
 */
function markProgress(row, indexes, [, matchIndex, nextIndex]) {
  const cells = [...row.querySelectorAll("td:not(.commit)")]
    .flatMap(cell => Array(Number(cell.getAttribute("colspan") ?? 1)).fill(cell));
  for (const [name, index] of Object.entries({ matchIndex, nextIndex })) {
    const cell = index < indexes[0] ? row.firstElementChild : cells[index - indexes[0]];
    cell?.append(html("i", { class: name, role: "img", title: `${name} ${index}` }));
  }
}

/**
 * @param {Server} leader
 * @returns {HTMLElement}
 */
function progressKey({ name }) {
  return html("p", { class: "key" }, html("i", { class: "matchIndex" }), "matchIndex and ",
    html("i", { class: "nextIndex" }), `nextIndex, which the leader ${name} keeps for each follower`);
}

/**
 * @param {Server} server
 * @returns {Span[]} The lesson's brackets, and one for a snapshot that is arriving.
 */
function spansOf({ marks, incoming }) {
  const spans = marks.filter(mark => mark[0] === "span");
  return incoming ? [["span", "receiving a snapshot", `${incoming[1]} bytes so far`, 1, incoming[0]], ...spans] : spans;
}

/**
 * @param {Server} server
 * @param {number[]} indexes
 * @returns {HTMLElement[]} A row of brackets below the server's log, if it has any.
 */
function spanRow(server, indexes) {
  const spans = spansOf(server);
  /** @type {HTMLElement[]} */
  const cells = [];
  let [next] = indexes;
  spans.forEach(([, label, text, first, end], place) => {
    // An outdated span gives way to the next one.
    const [start, last] = [Math.max(first, next), Math.min(end, (spans[place + 1]?.[3] ?? Infinity) - 1)];
    if (last < start) return;
    if (start > next) cells.push(html("td", { colspan: start - next }));
    const attributes = { class: "span", colspan: last - start + 1, "data-part": `${server.name}:${label}` };
    cells.push(html("td", attributes, label, html("br"), text));
    next = last + 1;
  });
  return spans.length ? [html("tr", { class: "spans" }, html("td"), ...cells)] : [];
}
