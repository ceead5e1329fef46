// The voters and learners of a Raft group.

/** @import { Entry, Server } from "./types.js" */

/**
 * `groups` has the old and the new voters during joint consensus, and otherwise a single list.
 * @typedef {{ groups: string[][], voters: string[], learners: string[] }} Configuration
 */

/**
 * @param {Server | undefined} server
 * @param {string[]} peers The voters if the server has no configuration.
 * @returns {Configuration}
 */
export function configurationOf(server, peers) {
  const { voters: groups = [peers], learners = [] } = server ?? {};
  return { groups, voters: [...new Set(groups.flat())], learners };
}

/**
 * Returns the configuration of the leader, or else that of the running server with the most up-to-date log.
 * @param {Server[]} servers The servers of one Raft group.
 * @returns {Configuration}
 */
export function latestConfiguration(servers) {
  const lastTerm = (/** @type {Server} */ server) => server.termAt(server.lastIndex) ?? 0;
  const [latest] = servers.filter(server => server.isUp && server.voters?.length !== 0)
    .sort((one, other) => lastTerm(other) - lastTerm(one) || other.lastIndex - one.lastIndex);
  return configurationOf(latestIn("leader", servers) ?? latest, servers.map(({ name }) => name));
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

/**
 * @param {Entry} entry
 * @returns {boolean}
 */
export function isConfiguration([, , , kind]) {
  return kind === "configuration" || kind === "joint";
}
