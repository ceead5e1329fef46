// The voters and learners of a Raft group.

/** @import { Server } from "./types.js" */

/**
 * `groups` has the old and the new voters during joint consensus, and otherwise a single list.
 * @typedef {{ groups: string[][], voters: string[], learners: string[] }} Configuration
 */

/**
 * @param {string | undefined} text As recorded: `{S1, S2} and {S2, S3}, learners {S4}`.
 * @param {string[]} peers The voters if the servers have no configuration.
 * @returns {Configuration}
 */
export function parseConfiguration(text, peers) {
  if (text === undefined) return { groups: [peers], voters: peers, learners: [] };
  const names = (/** @type {string} */ part) => [...part.match(/S\d+/g) ?? []];
  const [voters, learners = ""] = text.split("learners");
  return { groups: voters.split(" and ").map(names), voters: [...new Set(names(voters))], learners: names(learners) };
}

/**
 * Returns the configuration of the leader, or else that of the running server with the most up-to-date log.
 * @param {Server[]} servers The servers of one Raft group.
 * @returns {Configuration}
 */
export function latestConfiguration(servers) {
  const lastTerm = (/** @type {Server} */ server) => server.termAt(server.lastIndex) ?? 0;
  const [latest] = servers.filter(server => server.isUp && server.configuration !== "no voters")
    .sort((one, other) => lastTerm(other) - lastTerm(one) || other.lastIndex - one.lastIndex);
  return parseConfiguration((latestIn("leader", servers) ?? latest)?.configuration, servers.map(({ name }) => name));
}

/**
 * Returns the server with the highest term among those that have a role.
 * @param {string} role
 * @param {Server[]} servers
 * @returns {Server | undefined}
 */
export function latestIn(role, servers) {
  return servers.filter(server => server.role === role).sort((one, other) => other.term - one.term)[0];
}

/**
 * @param {string[]} group
 * @param {(name: string) => boolean} counts
 * @returns {boolean}
 */
export function isMajority(group, counts) {
  return 2 * group.filter(counts).length > group.length;
}
