// Explains states that look like a win, but are not. Some of them lie on the way to one, so none comes with advice.

import { latestIn } from "../configuration.js";

/** @import { Requests } from "../requests.js" */
/** @import { Server } from "../types.js" */

/**
 * @param {Run} run
 * @returns {string} Why the end of the run is not a win, or nothing if it does not resemble one.
 */
export function describeNearMiss(run) {
  if (run.violation) return "";
  /** @type {Server[]} */
  const servers = [...run.worldAfter(run.events.length - 1).servers.values()];
  if (servers.every(server => server.lastIndex === 0)) return twoLeaders(servers);
  return missingEntry(run, servers) || concurrentRead(run);
}

/**
 * @param {Server[]} servers
 * @returns {string}
 */
function twoLeaders(servers) {
  const [one, other] = servers.filter(server => server.role === "leader");
  return other ? `${one.name} leads term ${one.term}, and ${other.name} leads term ${other.term}. Raft allows leaders `
    + "of different terms: the older one steps down when it learns of the newer term." : "";
}

/**
 * Follows the last command that the setup proposed, which the player has to lose.
 * @param {Run} run
 * @param {Server[]} servers
 * @returns {string}
 */
function missingEntry(run, servers) {
  const { calls } = /** @type {Requests} */ (run.requests);
  const proposal = calls.filter(call => call.position && call.statuses[0].event < run.setupEvents).at(-1);
  if (!proposal?.position) return "";
  const { text, to, position: [term, index] } = proposal;
  const origin = run.worldAfter(run.setupEvents - 1).servers.get(to);
  const isCommitted = run.commitment.includes(origin, index, run.events.length - 1);
  const holders = servers.filter(server => server.termAt(index) === term);
  if (holders.length === 0) {
    return isCommitted
      ? `“${text}” was committed and is now lost, but the leader had not yet counted the replies. No server applied `
        + "it, so no client was told that it succeeded. Only the loss of an applied entry wins."
      : `“${text}” is gone from every log, but it was never committed. Correct servers may lose such an entry too.`;
  }
  const leader = latestIn("leader", servers);
  if (!isCommitted || !leader || leader.term < term || holders.includes(leader)) return "";
  const names = new Intl.ListFormat("en").format(holders.map(server => server.name));
  return `The leader ${leader.name} lacks the committed entry “${text}”. It is not lost yet: it is still on ${names}.`;
}

/**
 * @param {Run} run
 * @returns {string}
 */
function concurrentRead(run) {
  const { calls } = /** @type {Requests} */ (run.requests);
  const intervals = calls.map(({ by, statuses }) =>
    ({ by, start: statuses[0].event, end: statuses.find(status => status.stage === "answered")?.event ?? Infinity }));
  const read = intervals.filter(({ by }) => by === "C2").at(-1);
  if (!read || read.end === Infinity) return "";
  return intervals.some(({ by, start, end }) => by === "C1" && start < read.end && read.start < end)
    ? "C2’s last read began before C1 had the response to its write, so either the old or the new value is correct."
    : "";
}
