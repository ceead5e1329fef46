// The groups of voters, and whether each has a majority for what its leader or candidate needs next.

import { isConfiguration, isMajority, latestConfiguration, latestIn } from "../configuration.js";
import { html } from "../dom.js";

/** @import { ClusterState, Server } from "../types.js" */

/**
 * @param {Server[]} servers The servers of one Raft group.
 * @param {ClusterState["cut"]} cut
 * @returns {HTMLElement[]} Nothing as long as every server has always been a voter.
 */
export function quorumTable(servers, cut) {
  const { groups, voters, learners } = latestConfiguration(servers);
  const changes = servers.flatMap(server => server.entries.filter(isConfiguration));
  const hasChanged = new Set(changes.map(entry => entry[1])).size > 1;
  if (voters.length === servers.length && groups.length === 1 && !hasChanged) return [];
  const { question, counts } = tallyOf(servers, cut);
  const chips = (/** @type {string[]} */ names) => html("td", {}, ...names.map(name => {
    const isDown = servers.some(server => server.name === name && !server.isUp);
    return html("span", { class: `chip${counts(name) ? " counts" : ""}${isDown ? " down" : ""}` }, name);
  }));
  const rows = groups.map((group, place) => {
    const title = groups.length === 1 ? "voters" : place === 0 ? "old voters" : "new voters";
    const [look, verdict] = isMajority(group, counts) ? ["answered", "a majority"] : ["failed", "no majority"];
    return html("tr", { "data-part": title }, html("th", { scope: "row" }, title), chips(group),
      html("td", { class: look }, `${group.filter(counts).length} of ${group.length}: ${verdict}`));
  });
  if (learners.length) {
    rows.push(html("tr", { "data-part": "learners" }, html("th", { scope: "row" }, "learners"), chips(learners),
      html("td", {}, "never count")));
  }
  const caption = html("caption", {}, "Quorum ", html("span", {}, question));
  return [html("table", { class: "summary quorums" }, caption, ...rows)];
}

/**
 * @param {Server[]} servers
 * @param {ClusterState["cut"]} cut
 * @returns {{ question: string, counts: (name: string) => boolean }}
 */
function tallyOf(servers, cut) {
  const [leader, candidate] = [latestIn("leader", servers), latestIn("candidate", servers)];
  const isUp = (/** @type {string} */ name) => servers.some(server => server.name === name && server.isUp);
  if (leader && leader.commit < leader.lastIndex) {
    const index = leader.commit + 1;
    const holders = leader.followers.filter(([, matchIndex]) => matchIndex >= index).map(([name]) => name);
    return {
      question: `Filled servers have index ${index}, as far as the leader ${leader.name} knows.`,
      counts: name => name === leader.name || holders.includes(name),
    };
  }
  if (leader) {
    const unreachable = cut.filter(link => link.includes(leader.name)).flat();
    return {
      question: `Filled servers are running and can reach the leader ${leader.name}.`,
      counts: name => name === leader.name || (isUp(name) && !unreachable.includes(name)),
    };
  }
  return candidate
    ? { question: `Filled servers have voted for ${candidate.name}.`, counts: name => candidate.votes.includes(name) }
    : { question: "Filled servers are running.", counts: isUp };
}
