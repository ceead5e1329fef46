// What the user can do to a live server or message, as playground commands.

import { latestConfiguration, latestIn } from "../configuration.js";

/** @import { Action } from "../cluster/inspector.js" */
/** @import { ClusterState, Message, Server } from "../types.js" */

/**
 * @param {string} name
 * @param {ClusterState} state
 * @param {Run} run
 * @returns {Action[]}
 */
export function serverActions(name, { servers, cut, clientsCut }, run) {
  const { isUp = false, timers = {} } = servers.get(name) ?? {};
  const cutLinks = cut.filter(link => link.includes(name)).length;
  const { actions, clients, hasPeerLinks, hasTimers } = run.presentation;
  const peers = run.presentation.peers(name, run.servers);
  const targets = targetsOf(name, peers.flatMap(peer => servers.get(peer) ?? []));
  const links = [
    { label: "Isolate", command: `isolate ${name}`, isPossible: cutLinks < 2 * (servers.size - 1) },
    { label: "Reconnect", command: `connect ${name}`, isPossible: cutLinks > 0 },
  ];
  const timeout = { label: "Time out", command: `fire ${name} election`, isPossible: "election" in timers };
  const otherTimers = Object.keys(timers).filter(timer => timer !== "election").sort();
  return [
    { label: "Crash", command: `crash ${name}`, isPossible: isUp },
    { label: "Restart", command: `start ${name}`, isPossible: !isUp },
    ...(hasPeerLinks ? links : []),
    ...(hasTimers ? [timeout] : []),
    ...actions.filter(({ command }) => command.includes("{server}")).map(({ label, command, target, isExpert }) =>
      ({ label, isExpert, command: filledCommand(command, run, name), isPossible: targets[target] })),
    ...otherTimers.map(timer =>
      ({ label: `Fire ${timer}`, command: `fire ${name} ${timer}`, isPossible: true, isExpert: true })),
    ...[...peers.filter(peer => hasPeerLinks && peer !== name), ...clients].map(peer => {
      const [verb, label] = [...cut, ...clientsCut].some(link => link.includes(name) && link.includes(peer))
        ? ["restore", "Restore"] : ["cut", "Cut"];
      return { label: `${label} link to ${peer}`, command: `${verb} ${peer} ${name}`, isPossible: true, isSmall: true };
    }),
  ];
}

/**
 * @param {string} name
 * @param {Server[]} group The servers of its Raft group.
 * @returns {Record<string, boolean>} Whether a server is each kind of `Presentation.Action.Target`.
 */
function targetsOf(name, group) {
  const { voters } = latestConfiguration(group);
  const running = group.filter(server => server.isUp).map(server => server.name);
  const [hasLeader, isVoter] = [latestIn("leader", group) !== undefined, voters.includes(name)];
  return {
    running: running.includes(name), voter: hasLeader && isVoter, nonvoter: hasLeader && !isVoter,
    replaceable: hasLeader && isVoter && running.some(other => !voters.includes(other)),
  };
}

/**
 * Fills in a lesson's command. Each gets a value of its own, so that the user can follow it through the logs.
 * @param {string} template
 * @param {Run} run
 * @param {string} [server]
 * @returns {string}
 */
export function filledCommand(template, run, server = "") {
  return Presentation.filled(template, { server, value: `x${run.requests.calls.length + 1}` });
}

/**
 * @param {Message} message
 * @param {ClusterState} state
 * @param {number} event
 * @returns {Action[]}
 */
export function messageActions({ n, to, lostIn = Infinity }, { servers }, event) {
  const isInFlight = lostIn > event;
  const canArrive = isInFlight && servers.get(to)?.isUp !== false;
  return [
    { label: "Drop", command: `lose ${n}`, isPossible: isInFlight },
    { label: "Duplicate", command: `copy ${n}`, isPossible: canArrive },
    { label: "Deliver now", command: `deliver ${n}`, isPossible: canArrive },
  ];
}
