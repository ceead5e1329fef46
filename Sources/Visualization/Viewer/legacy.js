// The adapter for recordings that have only English descriptions, as those of version 4.0 and earlier do. It
// derives the kinds and fields that the rest of the viewer reads. No other file may parse a description.

/** @import { Fields, Line } from "./types.js" */

/**
 * The pattern is as in `Presentation.MessageFormat`. A field that it leaves out takes its value from `defaults`.
 * @typedef {[kind: string, pattern: string, defaults?: Fields, isRefusal?: boolean]} Format
 */

const previous = "( after {prevLogTerm}.{prevLogIndex})(, committed {leaderCommit})";
const emptyAppend = { prevLogTerm: 0, prevLogIndex: 0, entries: 0, leaderCommit: 0 };
const logEnd = "log ends at {lastLogTerm}.{lastLogIndex}";
const snapshotEnd = "InstallSnapshot {lastIncludedTerm}.{lastIncludedIndex}";

/** @type {Format[]} */
const raftFormats = [
  ["AppendEntries", `heartbeat${previous}`, emptyAppend],
  ["AppendEntries", `AppendEntries, {entries}${previous}`, emptyAppend],
  ["AppendEntriesReply", "AppendEntries matched through {matchIndex}"],
  ["AppendEntriesReply", "AppendEntries conflict at {prevLogTerm}.{prevLogIndex}, hint {hintTerm}.{hintIndex}",
    {}, true],
  ["AppendEntriesReply", "AppendEntries refused", {}, true],
  ["RequestVote", `RequestVote, ${logEnd}`],
  ["RequestVote", `RequestVote in a transfer, ${logEnd}`, { transfer: true }],
  ["RequestVoteReply", "vote granted", { voteGranted: true }],
  ["RequestVoteReply", "vote refused", { voteGranted: false }, true],
  ["InstallSnapshot", `${snapshotEnd}, bytes {offset}–{end}, last chunk`, { done: true }],
  ["InstallSnapshot", `${snapshotEnd}, bytes {offset}–{end}`, { done: false }],
  ["InstallSnapshotReply", `${snapshotEnd} received up to byte {bytesReceived}`],
  ["InstallSnapshotReply", "InstallSnapshot installed through {lastIncludedIndex}", { installed: true }],
  ["InstallSnapshotReply", "InstallSnapshot refused", {}, true],
  ["PreVote", `PreVote for term {proposedTerm}, ${logEnd}`],
  ["PreVoteReply", "PreVote granted", { voteGranted: true }],
  ["PreVoteReply", "PreVote refused", { voteGranted: false }, true],
  ["TimeoutNow", "TimeoutNow"],
  ["ConfirmLeadership", "ConfirmLeadership, round {round}"],
  ["ConfirmLeadershipReply", "ConfirmLeadership reply, round {round}"],
  ["ReadIndexReply", "ReadIndex for {client}'s #{request}: {readIndex}"],
  ["ReadIndex", "ReadIndex for {client}'s #{request}"],
];

/** @type {Map<string, RegExp>} */
const compiledPatterns = new Map();

const unquoted = (/** @type {string} */ text) => text.replace(/^"(.*)"$/, "$1");
const serversIn = (/** @type {string} */ text) => [...text.match(/S\d+/g) ?? []];

/**
 * Adds the data to a line of an old recording.
 * @param {Line} line
 */
export function upgradeLine(line) {
  if (line.is === "state") Object.assign(line, stateData(line));
  if (line.text === undefined) return;
  // The oldest recordings call an appended command accepted.
  line.text = line.text.replace(/^(S\d+) replies to the client: accepted at/, "$1 appends the command at");
  Object.assign(line, line.is === "send" ? messageData(line) : eventData(line));
}

/**
 * Applies the formats of a presentation that describes its messages with patterns.
 * @param {Line} line A `send`.
 * @param {string[][]} formats
 */
export function applyMessageFormats(line, formats) {
  for (const [name, pattern, label] of formats) {
    const fields = matchPattern(pattern, line.text ?? "");
    if (!fields) continue;
    [line.name, line.label, line.fields] = [name, Presentation.filled(label, fields), { ...fields, ...line.fields }];
    line.refusal ||= name.startsWith("Refusal");
    return;
  }
}

/**
 * @param {Line} line
 * @returns {Partial<Line>}
 */
function messageData({ text = "", by = "", term }) {
  if (term === undefined) return by.startsWith("C") ? requestData(text) : responseData(text);
  for (const [kind, pattern, defaults, refusal] of raftFormats) {
    const fields = matchPattern(pattern, text);
    if (!fields) continue;
    const values = Object.entries(fields).map(([name, value]) => [name, name === "client" ? value : Number(value)]);
    return { kind, refusal, fields: { ...defaults, ...Object.fromEntries(values) } };
  }
  return { kind: "Message", fields: { content: text } };
}

/**
 * @param {string} text
 * @returns {Partial<Line>}
 */
function requestData(text) {
  const [, number = 0, session, comma, command = text, consistency] =
    text.match(/^#(\d+)(?: of session (\d+))?(,?) (.*?)(?:, (stale|linearizable))?$/) ?? [];
  const fields = { request: Number(number), ...session && { session: Number(session) }, command };
  if (!comma && command === "open a session") return { kind: "OpenSession", fields, label: "open" };
  return { kind: "Request", fields: { ...fields, ...consistency && { consistency } }, label: comma && command };
}

/**
 * @param {string} text
 * @returns {Partial<Line>}
 */
function responseData(text) {
  const [, number = 0, answer = text] = text.match(/^#(\d+) (.*)/) ?? [];
  const refusal = /^(redirect|refused|busy|session expired)/.test(answer);
  return { kind: "Response", fields: { request: Number(number), answer }, refusal };
}

/**
 * @param {Line} line
 * @returns {Partial<Line>}
 */
function eventData({ is, text = "" }) {
  if (is === "call") return { kind: "command", fields: { command: unquoted(text.replace(/^\S+ user submits /, "")) } };
  if (is === "return") {
    const answer = text.replace(/^\S+ reports to its user: /, "");
    return { kind: answer.match(/^(?:outcome )?(refused|unknown)/)?.[1] ?? "done", fields: { answer } };
  }
  const [, proposed] = text.match(/^a client proposes (.*) to S\d+$/) ?? [];
  if (proposed) {
    return { kind: "proposal", fields: { command: unquoted(proposed) }, label: proposed.match(/^"(.*)"$/)?.[1] };
  }
  const [, command, verb] = text.match(/^an administrator asks S\d+ to ((\w+).*)/) ?? [];
  if (verb === "transfer") return { kind: "transfer", fields: { command, target: serversIn(command)[0] } };
  if (!verb) return answerData(text);
  const newVoters = ["add", "replace"].includes(verb) ? serversIn(command) : [];
  return { kind: "change", fields: { command, newVoters } };
}

/**
 * @param {string} text The description of an effect or a note.
 * @returns {Partial<Line>}
 */
function answerData(text) {
  if (text === "all faults are healed") return { kind: "healed" };
  const [, server, rest = ""] = text.match(/^(S\d+) (.*)/) ?? [];
  if (rest.startsWith("will crash")) return { kind: "willCrash", fields: { server } };
  const [, term, index] = rest.match(/^appends the command at (\d+)\.(\d+)$/) ?? [];
  if (term) return { kind: "appended", fields: { term: Number(term), index: Number(index) } };
  const [, verb, answer] = rest.match(/^(replies|reports) to the \w+: (.*)/) ?? [];
  return !verb ? {} : {
    kind: verb === "replies" ? "reply" : "outcome", refusal: !/^(accepted|done|the leader has)/.test(answer),
    fields: { server, answer: answer.replace(/^postponed,/, "refused for now:") },
  };
}

/**
 * @param {Line} line
 * @returns {Partial<Line>}
 */
function stateData({ added, configuration }) {
  const contents = added?.map(([, text]) => {
    if (text.startsWith("configuration")) return [text.includes(" and ") ? "joint" : "configuration"];
    // The entries of a prepared log contain their own position, such as "1.3".
    return text === "no-op" ? ["noop"] : ["command", ...text.match(/^"(?!\d+\.\d+")(.*)"$/)?.slice(1) ?? []];
  });
  if (configuration === undefined) return { contents };
  const [voters, learners = ""] = configuration.split("learners");
  const groups = voters.split(" and ").map(serversIn).filter(group => group.length);
  return { contents, voters: groups, learners: serversIn(learners) };
}

/**
 * @param {string} pattern
 * @param {string} text
 * @returns {Record<string, string> | undefined} The value of each placeholder that is present.
 */
function matchPattern(pattern, text) {
  const expression = compiledPatterns.get(pattern) ?? new RegExp(`^${pattern.replace(/\{.+?\}|\W/g, part =>
    ({ "(": "(?:", ")": ")?" })[part] ?? (part.length > 1 ? "(.+?)" : `\\${part}`))}$`);
  compiledPatterns.set(pattern, expression);
  const values = text.match(expression)?.slice(1);
  return values && Object.fromEntries([...pattern.matchAll(/\{(.+?)\}/g)]
    .flatMap(([, name], place) => values[place] === undefined ? [] : [[name, values[place]]]));
}
