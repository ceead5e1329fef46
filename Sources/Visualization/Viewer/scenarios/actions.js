// What the user can do to a live server or message, as playground commands.

/** @import { Action } from "../cluster/inspector.js" */
/** @import { ClusterState, Message, RunEvent } from "../types.js" */

/**
 * @param {string} name
 * @param {ClusterState} state
 * @param {Run} run
 * @returns {Action[]}
 */
export function serverActions(name, { servers, cut }, run) {
  const { isUp = false, timers = {} } = servers.get(name) ?? {};
  const cutLinks = cut.filter(link => link.includes(name)).length;
  /** @type {RunEvent[]} */
  const events = run.events;
  // Every command gets a value of its own, so that the user can follow it through the logs.
  const value = `x${1 + events.filter(({ lines: [{ is }] }) => is === "event" || is === "call").length}`;
  const { actions, hasPeerLinks, hasTimers } = run.presentation;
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
    ...actions.map(({ label, command, isExpert }) => ({
      label, isExpert,
      command: Presentation.filled(command, { server: name, value }),
      isPossible: isUp || !command.includes("{server}"),
    })),
    ...otherTimers.map(timer =>
      ({ label: `Fire ${timer}`, command: `fire ${name} ${timer}`, isPossible: true, isExpert: true })),
  ];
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
