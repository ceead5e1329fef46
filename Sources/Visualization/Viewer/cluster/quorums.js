// The groups of voters, and whether each has a majority for what its leader or candidate needs next.

import { isMajority, latestConfiguration, latestIn } from "../configuration.js";
import { html } from "../dom.js";

/** @import { Server } from "../types.js" */

/**
 * @param {Server[]} servers The servers of one Raft group.
 * @returns {HTMLElement[]} Nothing as long as every server has always been a voter.
 */
export function quorumTable(servers) {
  const { groups, voters, learners } = latestConfiguration(servers);
  const contents = new Set(servers.flatMap(server => server.entries.map(entry => entry[1])));
  const hasChanged = [...contents].filter(content => content.startsWith("configuration")).length > 1;
  if (voters.length === servers.length && groups.length === 1 && !hasChanged) return [];
  const { question, counts } = tallyOf(servers);
  const chips = (/** @type {string[]} */ names) => html("td", {}, ...names.map(name => {
    const isDown = servers.some(server => server.name === name && !server.isUp);
    return html("span", { class: `chip${counts(name) ? " counts" : ""}${isDown ? " down" : ""}` }, name);
  }));
  const rows = groups.map((group, place) => {
    const title = groups.length === 1 ? "voters" : place === 0 ? "old voters" : "new voters";
    const [look, verdict] = isMajority(group, counts) ? ["answered", "a majority"] : ["failed", "no majority"];
    return html("tr", {}, html("th", { scope: "row" }, title), chips(group),
      html("td", { class: look }, `${group.filter(counts).length} of ${group.length}: ${verdict}`));
  });
  if (learners.length) {
    rows.push(html("tr", {}, html("th", { scope: "row" }, "learners"), chips(learners), html("td", {}, "never count")));
  }
  const caption = html("caption", {}, "Quorum ", html("span", {}, question));
  return [html("table", { class: "summary quorums" }, caption, ...rows)];
}

/**
 * @param {Server[]} servers
 * @returns {{ question: string, counts: (name: string) => boolean }}
 */
function tallyOf(servers) {
  const [leader, candidate] = [latestIn("leader", servers), latestIn("candidate", servers)];
  if (leader) {
    const index = Math.min(leader.commit + 1, leader.lastIndex);
    return {
      question: `Filled servers have index ${index}, as far as the leader ${leader.name} knows.`,
      counts: name => name === leader.name || leader.followers.some(([other, match]) => other === name && match >= index),
    };
  }
  return candidate
    ? { question: `Filled servers have voted for ${candidate.name}.`, counts: name => candidate.votes.includes(name) }
    : { question: "Filled servers are running.", counts: name => servers.some(one => one.name === name && one.isUp) };
}
