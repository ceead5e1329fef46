// What an event changed or refused, as far as the recording shows it.

/** @import { ClusterState, Line, RunEvent, Server } from "../types.js" */

/**
 * @typedef {object} Change
 * @property {keyof identifiers} kind
 * @property {string[]} parts The parts of the display that it concerns, named as in a scenario's highlights.
 * @property {string[]} words Words that the responsible code is likely to contain.
 * @property {boolean} isUpToLesson Whether that code is more likely the lesson's own than Raft's.
 */

/**
 * Records a change to some cells of the event's server, and to other parts.
 * @typedef {(kind: Change["kind"], cells?: (string | number)[], parts?: string[], words?: string[]) => void} AddChange
 */

const counting = ["role", "votes", "hasQuorum", "isMajority"];
const committing = ["commitIndex", "advanceCommitIndex", "replicas"];
const following = ["previous", "matched", "lastIndex"];

/**
 * The kinds of change, the most important first. Those of Raft itself have the words that identify their code. The
 * others are up to the lesson, and take their words from the event.
 */
const identifiers = {
  truncation: ["removeSubrange", "removeLast", "truncate"],
  elected: counting,
  stepDown: ["stepDown", "becomeFollower", "newer", "checkQuorum"],
  lessonState: [],
  snapshot: [],
  configuration: [],
  refusal: [],
  response: [],
  leaderCommit: committing,
  candidacy: ["startElection"],
  vote: ["RequestVote", "candidate"],
  proposal: ["propose", "accepted"],
  entries: following,
  write: ["sync", "write"],
  followerCommit: following,
  rejection: ["RequestVote", "AppendEntries"],
  acknowledgment: committing,
  backtracking: ["nextIndex", "rejected"],
  voteReceived: counting,
  newLeader: ["role", "follower", "leader"],
  start: ["boot", "recovering"],
  message: [],
  nothing: [],
};

/**
 * @param {Change} change
 * @returns {number} Lower for a more important change.
 */
export function importanceOf({ kind }) { return Object.keys(identifiers).indexOf(kind); }

/**
 * @param {Run} run
 * @param {number} number
 * @returns {World} The state of all servers before an event.
 */
function worldBefore(run, number) { return number ? run.worldAfter(number - 1) : run.worlds[0].copy(); }

/**
 * Returns the state of an event's server before and after the event, or nothing if it is a client's event.
 * @param {Run} run
 * @param {RunEvent} event
 * @param {ClusterState} [world] The state before the event.
 * @returns {[before: Server, after: Server] | []}
 */
export function statesAround(run, { number, by = "", lines }, world = worldBefore(run, number)) {
  const before = world.servers.get(by);
  if (!before) return [];
  const after = before.copy();
  for (const line of lines) if (line.by === by) after.change(line);
  return [before, after];
}

/**
 * Returns the changes of several events, in one pass over the run.
 * @param {Run} run
 * @param {RunEvent[]} events In the order of the run.
 * @returns {{ event: RunEvent, change: Change }[]}
 */
export function changesIn(run, events) {
  if (!events.length) return [];
  let next = events[0].number;
  const world = worldBefore(run, next);
  return events.flatMap(event => {
    for (; next < event.number; next += 1) for (const line of run.events[next].lines) world.change(line);
    return changesOf(run, event, world).map(change => ({ event, change }));
  });
}

/**
 * @param {Run} run
 * @param {RunEvent} event
 * @param {ClusterState} [world] The state before the event.
 * @returns {Change[]} At least one, the most important first.
 */
export function changesOf(run, event, world) {
  const { by = "", lines: [cause, ...effects] } = event;
  const { groups, serverName } = run.presentation;
  const [before, after] = statesAround(run, event, world);
  const owners = [by, ...groups.filter(({ servers }) => servers.includes(by)).map(({ name }) => name)];
  const { kind: name = cause.timer, fields } = cause.message ?? cause;
  const subject = [name, fields?.command].flatMap(text => text?.match(/^\w+/) ?? []);
  /** @type {Change[]} */
  const changes = [];
  /** @type {AddChange} */
  const add = (kind, cells = [], parts = [], words = []) => {
    const isUpToLesson = identifiers[kind].length === 0 || serverName !== null;
    changes.push({
      kind, parts: [...owners.flatMap(owner => [owner, ...cells.map(cell => `${owner}:${cell}`)]), ...parts],
      words: isUpToLesson ? [...words, ...subject] : identifiers[kind], isUpToLesson,
    });
  };
  if (cause.is === "start") {
    add("start");
  } else if (before && after) {
    addElectionChanges(before, after, add);
    addLogChanges(before, after, add);
    addLessonChanges(before, after, add);
  }
  for (const effect of effects) addEffect(effect, fields?.prevLogIndex ?? after?.lastIndex ?? 0, add);
  add("nothing");
  return changes.sort((one, other) => importanceOf(one) - importanceOf(other));
}

/**
 * @param {Server} before
 * @param {Server} after
 * @param {AddChange} add
 */
function addElectionChanges(before, after, add) {
  if (after.role === "leader" && before.role !== "leader") add("elected");
  if (before.role === "leader" && after.role !== "leader") add("stepDown");
  if (after.role === "candidate" && after.term > before.term) add("candidacy");
  if (after.role === "candidate" && after.votes.length > before.votes.length) add("voteReceived");
  if (after.role === "follower" && after.vote && after.ballot !== before.ballot) add("vote");
  if (after.role === "follower" && after.leader && after.leader !== before.leader) add("newLeader");
}

/**
 * @param {Server} before
 * @param {Server} after
 * @param {AddChange} add
 */
function addLogChanges(before, after, add) {
  const between = (/** @type {number} */ low, /** @type {number} */ high) =>
    Array.from({ length: Math.max(0, high - low) }, (_, place) => low + 1 + place);
  const isLeader = after.role === "leader";
  const differing = between(after.base[0], Math.max(before.lastIndex, after.lastIndex))
    .filter(index => String(before.entry(index)) !== String(after.entry(index)));
  if (differing.length) {
    add(differing[0] <= before.lastIndex ? "truncation" : isLeader ? "proposal" : "entries", differing);
    if (after.disk.written > before.disk.written) add("write", differing.map(index => `disk ${index}`));
  }
  if (after.base[0] > before.base[0]) add("snapshot", ["snapshot"], [], ["snapshot", "compact"]);
  const quorums = ["voters", "old voters", "new voters", "learners"];
  if (isLeader && JSON.stringify([after.voters, after.learners]) !== JSON.stringify([before.voters, before.learners])) {
    add("configuration", [], quorums, ["joint"]);
  }
  const committed = between(before.commit, after.commit);
  if (committed.length) add(isLeader ? "leaderCommit" : "followerCommit", ["commit", ...committed]);
  for (const [name, match, next] of after.followers) {
    const [, formerMatch, formerNext] = before.followers.find(([other]) => other === name) ?? [name, match, next];
    if (match > formerMatch) add("acknowledgment", ["commit"], quorums);
    else if (next < formerNext) add("backtracking");
  }
}

/**
 * @param {Server} before
 * @param {Server} after
 * @param {AddChange} add
 */
function addLessonChanges(before, after, add) {
  const known = new Set(before.marks.map(String));
  for (const [, label] of after.marks.filter(mark => !known.has(String(mark)))) {
    add("lessonState", [label], [], label.match(/\w+/g) ?? []);
  }
}

/**
 * @param {Line} effect
 * @param {number} index The entry that a refusal would be about.
 * @param {AddChange} add
 */
function addEffect({ is, by, to, kind = "", refusal }, index, add) {
  const sent = is === "send" ? [`${by}>${to}`, `${to}:call`] : [];
  if (refusal) add(["RequestVoteReply", "AppendEntriesReply"].includes(kind) ? "rejection" : "refusal", [index], sent);
  if (is === "send") add(to?.startsWith("C") ? "response" : "message", [], sent);
  if (is === "return") add("message", ["call"]);
}
