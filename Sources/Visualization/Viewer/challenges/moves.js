// The moves that a challenge offers. A link is checked against the same list, so it can contain no others.

import { filledCommand } from "../scenarios/actions.js";

/** @import { Action } from "../cluster/inspector.js" */
/** @import { Message, Server } from "../types.js" */

/** @typedef {Action & { subject: string }} Move `subject` is a server, a client, a message's number or "all". */
/** @typedef {[control: string, label: string, command: string, isPossible: boolean]} Offer */

/**
 * @param {Run} run
 * @returns {Message[]} The messages in flight, oldest first.
 */
export function waitingMessages(run) { return run.inFlightAfter(run.events.length - 1); }

/**
 * @param {Run} run
 * @returns {boolean} Whether C1 is waiting for the result of a call.
 */
export function isClientWaiting(run) { return run.turns.get("C1")?.at(-1).role === "calling"; }

/**
 * @param {Run} run
 * @param {string[]} controls
 * @returns {Move[]} The moves at the end of the run, including those that are not possible now.
 */
export function offeredMoves(run, controls) {
  const last = run.events.length - 1;
  const state = run.worldAfter(last);
  const messages = waitingMessages(run);
  const canArrive = (/** @type {Message} */ { to }) => state.servers.get(to)?.isUp !== false;
  const isCalling = isClientWaiting(run);
  /** @type {Map<string, Offer[]>} */
  const offers = new Map();
  for (const server of state.servers.values()) offers.set(server.name, serverOffers(server, state.cut, run));
  offers.set("C1", [
    ["put", "Write", filledCommand("put C1 {value}", run), !isCalling], ["get", "Read", "get C1", !isCalling],
    ["retry", "Time out and retry", "fire C1 retry", isCalling],
  ]);
  offers.set("all", [
    ["all", "Deliver all", "deliver all", messages.some(canArrive)],
    ["drop", "Drop all", "lose all", messages.length > 0],
  ]);
  for (const message of messages) {
    offers.set(String(message.n), [
      ["deliver", "Deliver", `deliver ${message.n}`, canArrive(message)],
      ["copy", "Deliver a copy", `copy ${message.n}`, canArrive(message)], ["drop", "Drop", `lose ${message.n}`, true],
    ]);
  }
  const known = ["copy", ...[...offers.values()].flat().map(([control]) => control)];
  const unknown = controls.find(control => !known.includes(control));
  if (unknown) throw new Error(`This challenge names an unknown control, “${unknown}”.`);
  return [...offers].flatMap(([subject, list]) => list
    .filter(([control]) => control === "deliver" || controls.includes(control))
    .map(([, label, command, isPossible]) => ({ subject, label, command, isPossible: isPossible && !run.violation })));
}

/**
 * @param {Server} server
 * @param {string[][]} cut
 * @param {Run} run
 * @returns {Offer[]}
 */
function serverOffers({ name, isUp, role, timers }, cut, run) {
  const isLeader = role === "leader";
  const isIsolated = cut.filter(link => link.includes(name)).length === 2 * (run.servers.length - 1);
  return [
    isUp ? ["crash", "Crash", `crash ${name}`, true] : ["crash", "Restart", `start ${name}`, true],
    isIsolated ? ["isolate", "Reconnect", `connect ${name}`, true] : ["isolate", "Isolate", `isolate ${name}`, true],
    ["timeout", "Time out", `fire ${name} election`, !isLeader && "election" in timers],
    ["heartbeat", "Send heartbeats", `fire ${name} heartbeat`, isLeader],
    ["stickiness", "Unstick", `fire ${name} stickiness`, "stickiness" in timers],
    ["propose", "Give a command", filledCommand("propose {server} {value}", run, name), isLeader],
    ["read", "C2 reads here", `read ${name}`, isUp],
  ];
}
