// The values that an event's code saw and changed, under the names that the code uses.

import { commandIn } from "../cluster/symbols.js";
import { configurationOf, isMajority } from "../configuration.js";
import { html } from "../dom.js";
import { statesAround } from "./changes.js";

/** @import { Fields, Line, RunEvent, Server, Source } from "../types.js" */

/** @typedef {[name: string, text: string]} Value */

/** @type {Record<string, string>} The code's name for each field of a message that a recording names differently. */
const fieldNames = {
  lastLog: "last", prevLog: "previous", lastIncluded: "snapshot.last", voteGranted: "granted", done: "isLast",
  leaderCommit: "commitIndex", proposedTerm: "term", readIndex: "index", request: "number",
};

/** @type {Record<string, string>} The names in code that follows Figure 2, where the lessons' names differ. */
const paperNames = { term: "currentTerm", vote: "votedFor", last: "lastPosition", entries: "log" };

/** The most entries that a value lists, and the most indexes that the table of replicas has. */
const maxListed = 5;

/**
 * @param {Run} run
 * @param {Source} source
 * @param {RunEvent} event
 * @returns {HTMLElement[]}
 */
export function valueSections(run, source, event) {
  const [cause] = event.lines;
  const [before, after] = statesAround(run, event);
  const hasPaperNames = ["currentTerm", "votedFor"].every(name => source.functions.some(f => f.text.includes(name)));
  const named = (/** @type {string} */ name) => hasPaperNames ? paperNames[name] ?? name : name;
  const sections = [];
  if (cause.is === "receive") {
    sections.push(valueSection("Message", messageValues(run, cause).map(([name, text]) => valueItem(name, [text]))));
  }
  if (!before || !after) return sections;
  const former = new Map(before.isUp ? serverValues(run, event, before, after) : []);
  const { kind, fields } = cause.message ?? cause;
  // Two long values are left out unless the event is about them.
  const isShown = (/** @type {Value} */ [name, text]) =>
    name === "entries" ? kind === "AppendEntries" || text !== former.get(name)
      : name !== "nextIndex" || fields?.hintIndex !== undefined || !former.has(name);
  const items = serverValues(run, event, after, before).filter(isShown)
    .map(([name, text]) => valueItem(named(name), transition(former.get(name) ?? text, text, /Index$/.test(name))));
  sections.push(valueSection(`${after.name}’s state`, items));
  if (before.role === "leader" && after.role === "leader" && fields?.matchIndex !== undefined) {
    sections.push(...replicaTable(run, after, before.commit));
  }
  return sections;
}

/**
 * @param {string} title
 * @param {HTMLElement[]} items
 * @returns {HTMLElement}
 */
function valueSection(title, items) { return html("section", {}, html("h3", {}, title), html("dl", {}, ...items)); }

/**
 * @param {string} name
 * @param {(Node | string)[]} content
 * @returns {HTMLElement}
 */
function valueItem(name, content) { return html("div", {}, html("dt", {}, name), " ", html("dd", {}, ...content)); }

/**
 * Returns a value, preceded by the former one if it has changed.
 * @param {string} former
 * @param {string} text
 * @param {boolean} isNumeric Whether to compare its numbers one by one, as in `[S2: 0 → 3, S3: 3]`.
 * @returns {(Node | string)[]}
 */
function transition(former, text, isNumeric) {
  const [olds, news] = [former, text].map(whole => whole.split(/\b(\d+)/));
  if (isNumeric && olds.length === news.length && olds.every((old, place) => place % 2 || old === news[place])) {
    return news.flatMap((part, place) => transition(olds[place], part, false));
  }
  return former === text ? [text] : [`${former} → `, html("strong", {}, text)];
}

/**
 * @param {Run} run
 * @param {Line} cause A message's arrival. One that a test injected has its fields here.
 * @returns {Value[]}
 */
function messageValues(run, { message, ...line }) {
  const { kind = "", fields = {}, term, text = "" } = message ?? line;
  /** @type {Value[]} */
  const values = term === undefined || kind === "PreVote" ? [] : [["term", String(term)]];
  if (kind === "AppendEntriesReply") values.push(["outcome", outcomeOf(fields)]);
  else if (kind === "InstallSnapshotReply") values.push(["outcome", text.replace(/^\w+ /, "")]);
  else values.push(...fieldValues(fields));
  const entries = values.find(([name]) => name === "entries");
  if (entries && kind === "AppendEntries") {
    // A recording has only the number of entries. They are in the sender's log.
    const sender = message && run.worldAfter(message.sentIn).servers.get(message.by);
    const { prevLogIndex = 0, entries: count = 0 } = fields;
    entries[1] = sender ? entryList(sender, prevLogIndex + 1, prevLogIndex + count)
      : count ? `(${count} not recorded)` : "[]";
  }
  // Each layer of a service has its own name for a client's request.
  const isOfClient = `${message?.by ?? line.from}${line.by}`.includes("C");
  const prefix = isOfClient ? "" : kind.endsWith("Reply") ? "reply." : "request.";
  return values.length ? values.map(([name, value]) => [prefix + name, value]) : [[kind, text]];
}

/**
 * Joins each pair of fields such as `lastLogTerm` and `lastLogIndex` into one position.
 * @param {Fields} fields
 * @returns {Value[]}
 */
function fieldValues(fields) {
  return Object.entries(fields).flatMap(([field, value]) => {
    const stem = field.replace(/(Term|Index)$/, "");
    const position = [fields[`${stem}Term`], fields[`${stem}Index`]];
    if (position.includes(undefined)) return [[fieldNames[field] ?? field, String(value)]];
    return field.endsWith("Term") ? [[fieldNames[stem] ?? stem, position.join(".")]] : [];
  });
}

/**
 * @param {Fields} fields Those of an AppendEntries reply.
 * @returns {string}
 */
function outcomeOf(fields) {
  if (fields.matchIndex !== undefined) return `.matched(through: ${fields.matchIndex})`;
  const { previous, hint } = Object.fromEntries(fieldValues(fields));
  return previous ? `.conflict(at: ${previous}, hint: ${hint})` : ".refused";
}

/**
 * @param {Run} run
 * @param {RunEvent} event
 * @param {Server} server
 * @param {Server} other Its state at the other end of the event, so that both lists have the same values.
 * @returns {Value[]}
 */
function serverValues({ presentation }, { at }, server, other) {
  const { term, vote, role, leader, votes, lastIndex, base, commit, followers, marks, details = [] } = server;
  if (presentation.serverName) return [[presentation.termName, String(term)], ...details];
  const payload = role === "follower" ? `(of: ${leader ?? "nil"})` : role === "candidate" ? `(votes: [${votes}])` : "";
  /** @type {Value[]} */
  const values = [
    ["term", String(term)], ["vote", vote ?? "nil"], ["role", `.${role}${payload.replaceAll(",", ", ")}`],
    ["last", `${server.termAt(lastIndex)}.${lastIndex}`],
  ];
  if (presentation.shows("votes")) return values;
  values.push(["commitIndex", String(commit)]);
  if (base[0] || other.base[0]) values.push(["base", `${base[1]}.${base[0]}`]);
  // After a change, the list starts at the last entry that stayed.
  const changed = server.entries.findIndex((entry, place) => `${entry}` !== `${other.entry(base[0] + place + 1)}`);
  const kept = changed >= 0 ? base[0] + changed : other.lastIndex > lastIndex ? lastIndex : 0;
  values.push(["entries", entryList(server, base[0] + 1, lastIndex, kept)]);
  if (server.voters?.length) values.push(["voters", server.voters.map(group => `[${group.join(", ")}]`).join(" and ")]);
  if (server.sticky || other.sticky) values.push(["sticky", String(server.sticky)]);
  if (followers.length) {
    const list = (/** @type {number} */ column) => `[${followers.map(row => `${row[0]}: ${row[column]}`).join(", ")}]`;
    values.push(["matchIndex", list(1)], ["nextIndex", list(2)]);
  }
  for (const [kind, label, value] of marks) {
    if (kind === "field") values.push([label, value || "none"]);
    if (kind === "countdown") values.push([label, `${Math.max(0, Math.ceil((value - at) / 1e6))} ms left`]);
  }
  return values;
}

/**
 * @param {Server} server
 * @param {number} first
 * @param {number} last
 * @param {number} [from] The entries before this one are left out.
 * @returns {string} The positions and commands of the last few of these entries.
 */
function entryList(server, first, last, from = 0) {
  const start = Math.max(first, from, last - maxListed + 1);
  const texts = Array.from({ length: Math.max(0, last - start + 1) }, (_, place) =>
    `${server.termAt(start + place) ?? "?"}.${start + place} ${commandIn(server.entry(start + place)) ?? ""}`.trim());
  return `[${[...start > first ? ["…"] : [], ...texts].join(", ")}]`;
}

/**
 * Returns the facts that the commit rule weighs, for each uncommitted index at which the set of replicas changes.
 * @param {Run} run
 * @param {Server} leader
 * @param {number} commitIndex Its commit index before the event.
 * @returns {HTMLElement[]}
 */
function replicaTable(run, leader, commitIndex) {
  const { groups } = configurationOf(leader, run.presentation.peers(leader.name, run.servers));
  const indexes = [...new Set([leader.lastIndex, ...leader.followers.map(([, matchIndex]) => matchIndex)])]
    .filter(index => index > commitIndex).sort((one, other) => other - one).slice(0, maxListed);
  const rows = indexes.map(index => {
    const replicas = [leader.name, ...leader.followers.filter(([, match]) => match >= index).map(([name]) => name)];
    const isStored = (/** @type {string} */ name) => replicas.includes(name);
    const counts = groups.map(group => `${group.filter(isStored).length} of ${group.length}`).join(", ");
    const hasQuorum = groups.every(group => isMajority(group, isStored));
    const term = leader.termAt(index);
    return html("tr", {}, html("td", {}, `${index} ${commandIn(leader.entry(index)) ?? ""}`.trim()),
      html("td", term === leader.term ? {} : { class: "lacking" },
        `${term ?? "none"}, ${term === leader.term ? "current" : "not current"}`),
      html("td", hasQuorum ? {} : { class: "lacking" },
        `${replicas.sort().join(" ")}: ${hasQuorum ? "a" : "no"} quorum (${counts})`));
  });
  const head = html("tr", {}, ...["index", "its term", "known to be stored by"].map(text => html("th", {}, text)));
  return rows.length ? [html("table", {}, head, ...rows)] : [];
}
