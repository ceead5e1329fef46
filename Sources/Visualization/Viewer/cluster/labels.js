// The words next to each server and client in the picture.

import { configurationOf, isMajority, latestConfiguration } from "../configuration.js";
import { administrator } from "../requests.js";

/** @import { Moment, Server } from "../types.js" */

/** @typedef {{ text: string, look: string }} Label `look` is a class for the node. */

/**
 * @param {Server} server
 * @param {Moment} moment
 * @returns {Label}
 */
export function serverLabel(server, moment) {
  const { name, role, votes, vote, term, preVote } = server;
  const { run, event, state } = moment;
  const { presentation } = run;
  const label = (/** @type {string} */ text, look = role) => ({ text, look });
  if (role === "down") return label(run.turns.get(name)?.[0].event <= event ? "crashed" : "not started");
  if (presentation.captions.server && term > 0) {
    return label(Presentation.filled(presentation.captions.server, { term: String(term) }));
  }
  if (server.willCrash) return label(`${role}, will crash`);
  if (presentation.serverName) return label(presentation.serverName);
  if (role === "candidate") return label(`candidate, ${votes.length} ${votes.length === 1 ? "vote" : "votes"}`);
  if (role === "leader") return label(transferAt(moment)?.from === name ? "leader, transferring" : role);
  const peers = presentation.peers(name, run.servers).flatMap(peer => state.servers.get(peer) ?? []);
  const { voters, learners } = latestConfiguration(peers);
  if (preVote) return label(`pre-candidate ${preVote.supporters.length}/${voters.length}`, "pre-candidate");
  if (voters.includes(name)) return label(presentation.shows("votes") && vote ? `voted for ${vote}` : role);
  if (learners.includes(name)) return label("learner", "learner");
  if (waitingChange(moment)?.fields?.newVoters?.includes(name)) return label("catching up", "learner");
  // A server learns of its removal only from its own log.
  const isUnaware = configurationOf(server, []).voters.includes(name);
  return label(isUnaware ? "no longer counted" : "not a member", "outsider");
}

/**
 * @param {string} name
 * @param {Moment} moment
 * @returns {Label}
 */
export function clientLabel(name, { run, event, state }) {
  const roles = run.requests.roles.filter(role => role.by === name && role.event <= event);
  const [current, term = 0] = [roles.at(-1)?.name, roles.filter(role => role.name).at(-1)?.term];
  const words = `${run.presentation.termName} ${term}`;
  if (term && isMajority(run.servers, server => (state.servers.get(server)?.term ?? 0) > term)) {
    return { text: `fenced, ${words}`, look: "fenced" };
  }
  const known = run.requests.clientStates.filter(other => other.by === name && other.event <= event).at(-1);
  return current ? { text: `${current}, ${words}`, look: "current" } : { text: known?.text ?? "", look: "" };
}

/**
 * Returns the leadership transfer that is in progress, if any.
 * @param {Moment} moment
 * @returns {{ from: string, to: string } | undefined}
 */
export function transferAt(moment) {
  const change = waitingChange(moment);
  const to = change?.fields?.target;
  return to && change?.to ? { from: change.to, to } : undefined;
}

/** @param {Moment} moment */
function waitingChange({ run, event }) {
  return run.requests.latest(event, Infinity)
    .find(call => call.by === administrator && call.status.stage === "waiting");
}
