// Divides the recorded description of a message into a name and labelled fields.

/** @import { Message } from "../types.js" */

const previous = "( after {prevLogTerm}.{prevLogIndex})(, committed {leaderCommit})";
const logEnd = "log ends at {lastLogTerm}.{lastLogIndex}";

/** Each format has a name, a pattern and a label, as in `Presentation.MessageFormat`. The paper names the fields. */
const raftFormats = [
  ["RequestVote", `RequestVote, ${logEnd}`],
  ["RequestVote in a leadership transfer", `RequestVote in a transfer, ${logEnd}`],
  ["RequestVote reply", "vote {vote}"],
  ["AppendEntries (heartbeat)", `heartbeat${previous}`],
  ["AppendEntries", `AppendEntries, {entries}${previous}`],
  ["AppendEntries reply: success", "AppendEntries matched through {matches through index}"],
  ["AppendEntries reply: conflict",
    "AppendEntries conflict at {prevLogTerm}.{prevLogIndex}, hint {hint term}.{hint index}"],
  ["AppendEntries reply: outdated term", "AppendEntries refused"],
  ["InstallSnapshot", "InstallSnapshot {lastIncludedTerm}.{lastIncludedIndex}, bytes {offset}–{end}(, {done})",
    "bytes {offset}–{end}"],
  ["InstallSnapshot reply",
    "InstallSnapshot {lastIncludedTerm}.{lastIncludedIndex} received up to byte {bytes received}"],
  ["InstallSnapshot reply: installed", "InstallSnapshot installed through {lastIncludedIndex}"],
  ["InstallSnapshot reply: outdated term", "InstallSnapshot refused"],
  ["PreVote", `PreVote for term {proposed term}, ${logEnd}`, "PreVote"],
  ["PreVote reply", "PreVote {vote}"],
  ["TimeoutNow", "TimeoutNow", "TimeoutNow"],
  ["ConfirmLeadership", "ConfirmLeadership, round {round}", "confirm"],
  ["ConfirmLeadership reply", "ConfirmLeadership reply, round {round}"],
  ["ReadIndex reply", "ReadIndex for {read}: {read index}"],
  ["ReadIndex", "ReadIndex for {read}", "ReadIndex"],
];
const requestFormats = [
  ["Open a session", "#{request} open a session", "open"],
  ["Request", "#{request}( of session {session}), {command}(, {consistency})", "{command}"],
  ["Request", "#{request} {content}"],
];
const responseFormats = [["Response", "#{request} {answer}"]];

/** @type {Record<string, string | undefined>} The values of the fields that a description may leave out. */
const defaultFields = { prevLogTerm: "0", prevLogIndex: "0", leaderCommit: "0", done: "false" };
const maxLabelLength = 14;

/** @type {Map<string, RegExp>} */
const compiledPatterns = new Map();

/**
 * Returns a message's name, fields and label. A message of an unknown format has its description as its only field.
 * @param {Message} message
 * @param {Presentation} presentation
 * @returns {{ name: string, fields: Record<string, string>, label: string }}
 */
export function parseMessage({ text, by, to }, presentation) {
  const formats = by.startsWith("C") ? requestFormats : to.startsWith("C") ? responseFormats : raftFormats;
  for (const [name, pattern, template = ""] of [...presentation.messageFormats, ...formats]) {
    const values = text.match(compiled(pattern))?.slice(1);
    if (!values) continue;
    const labels = [...pattern.matchAll(/\{(.+?)\}/g)].map(match => match[1]);
    const fields = Object.fromEntries(labels.map((label, place) => [label, values[place] ?? defaultFields[label]])
      .filter(([, value]) => value !== undefined));
    const label = Presentation.filled(template, fields);
    return { name, fields, label: label.length <= maxLabelLength ? label : `${label.slice(0, maxLabelLength - 1)}…` };
  }
  return { name: "Message", fields: { content: text }, label: "" };
}

/**
 * @param {string} pattern
 * @returns {RegExp}
 */
function compiled(pattern) {
  const expression = compiledPatterns.get(pattern) ?? new RegExp(`^${pattern.replace(/\{.+?\}|\W/g, part =>
    ({ "(": "(?:", ")": ")?" })[part] ?? (part.length > 1 ? "(.+?)" : `\\${part}`))}$`);
  compiledPatterns.set(pattern, expression);
  return expression;
}
