// The table of the servers' logs, with one column per index and one color per term.

import { html } from "../dom.js";
import { commandIn } from "./symbols.js";

/** @import { ClusterState, Entry, Server } from "../types.js" */

const [minColumns, maxColumns] = [6, 14];

/**
 * Returns a table for each Raft group, because indexes and terms mean something only within a group.
 * @param {ClusterState} state
 * @param {boolean} isSimple Whether to show only the clients' commands, without indexes and no-op entries.
 * @param {Presentation} presentation
 * @returns {HTMLElement[]}
 */
export function logTables(state, isSimple, presentation) {
  const all = [...state.servers.values()];
  const { groups, captions } = presentation;
  const blocks = groups.length
    ? groups.map(({ name, servers }) => ({ title: name, servers: all.filter(server => servers.includes(server.name)) }))
    : [{ title: isSimple && all.length === 1 ? "Log" : "Logs", servers: all }];
  if (isSimple) {
    return blocks.map(({ title, servers }) => html("table", { class: "logs" }, html("caption", {}, title),
      ...servers.map(server => logRow(server, commandCells(server, presentation)))));
  }
  return blocks.flatMap(({ title, servers }, place) => {
    const configuration = latestConfiguration(servers);
    const caption = html("caption", {}, `${title} `, html("span", {}, place === 0 ? captions.logs : ""));
    return [
      logTable(servers, caption, presentation),
      ...(configuration ? [html("p", {}, `Configuration: ${configuration}`)] : []),
      ...servers.flatMap(({ name, details = [] }) =>
        details.map(([label, text]) => html("p", { class: "details" }, html("b", {}, `${name} ${label}`), ` ${text}`))),
    ];
  });
}

/**
 * @param {Server[]} servers
 * @param {HTMLElement} caption
 * @param {Presentation} presentation
 * @returns {HTMLElement}
 */
function logTable(servers, caption, presentation) {
  const last = Math.max(minColumns, ...servers.map(server => server.lastIndex));
  const first = Math.max(1, last - maxColumns + 1);
  const indexes = Array.from({ length: last - first + 1 }, (_, place) => first + place);
  const head = html("tr", {}, html("th", { scope: "row" }, "index"),
    ...indexes.map(index => html("th", { scope: "col" }, String(index))),
    html("th", { scope: "col", class: "commit" }, presentation.captions.commitIndex));
  const rows = servers.map(server => logRow(server, [
    ...indexes.map(index => indexCell(server, index, indexes.length <= 8, presentation)),
    html("td", { class: "commit" }, server.isUp ? String(server.commit) : "–"),
  ]));
  return html("table", { class: last > 99 ? "logs long" : "logs" }, caption, head, ...rows);
}

/**
 * Returns the configuration of the running server with the most up-to-date log, if the servers have configurations.
 * @param {Server[]} servers
 * @returns {string | undefined}
 */
export function latestConfiguration(servers) {
  const lastTerm = (/** @type {Server} */ { entries, base }) => entries.at(-1)?.[0] ?? base[1];
  return servers.filter(server => server.isUp && server.configuration)
    .sort((one, other) => lastTerm(other) - lastTerm(one) || other.lastIndex - one.lastIndex)[0]?.configuration;
}

/**
 * @param {Server} server
 * @param {HTMLElement[]} cells
 * @returns {HTMLElement}
 */
function logRow({ name, isUp }, cells) {
  return html("tr", { class: isUp ? "" : "down" }, html("th", { scope: "row" }, name), ...cells);
}

/**
 * @param {Server} server
 * @param {Presentation} presentation
 * @returns {HTMLElement[]}
 */
function commandCells(server, presentation) {
  const cells = server.entries.flatMap((entry, place) => {
    const command = commandIn(entry);
    return command ? [entryCell(server, server.base[0] + place + 1, entry, presentation, command)] : [];
  });
  while (cells.length < 4) cells.push(html("td"));
  return cells;
}

/**
 * @param {Server} server
 * @param {number} index
 * @param {boolean} isWide Whether there is room for the entry's content.
 * @param {Presentation} presentation
 * @returns {HTMLElement}
 */
function indexCell(server, index, isWide, presentation) {
  if (index <= server.base[0]) return html("td", { class: "snapshot", title: "in the snapshot" }, "·");
  const entry = server.entries[index - server.base[0] - 1];
  // A gap in a log is recorded as an entry of term 0.
  if (!entry?.[0]) return html("td");
  const content = commandIn(entry) ?? entry[1].match(/^(no-op|config)/)?.[0];
  const label = isWide && content ? [html("small", {}, content)] : [];
  return entryCell(server, index, entry, presentation, String(entry[0]), ...label);
}

/**
 * @param {Server} server
 * @param {number} index
 * @param {Entry} entry
 * @param {Presentation} presentation
 * @param {...(Node | string)} children
 * @returns {HTMLElement}
 */
function entryCell({ isUp, commit, commitAtCrash, applied }, index, [term, content], presentation, ...children) {
  const { captions, termName, persistsCommitIndex } = presentation;
  // A crash resets Raft's commit index, but the entries that the server had applied are still committed.
  const isCommitted = index <= (isUp ? commit : persistsCommitIndex ? commitAtCrash : applied);
  const title = `${content}, ${termName} ${term}, ${isCommitted ? captions.committed : captions.uncommitted}`;
  return html("td", { class: `entry term${term % 6}${isCommitted ? " committed" : ""}`, title }, ...children);
}
