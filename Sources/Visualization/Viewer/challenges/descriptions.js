// A challenge's messages, moves and servers in words.

import { messageFields, messageName } from "../cluster/inspector.js";

/** @import { Line, Message } from "../types.js" */

/**
 * @param {Message} message
 * @param {Run} run
 * @returns {{ name: string, details: string }}
 */
export function describeMessage(message, run) {
  if (message.term === undefined) {
    return { name: run.servers.includes(message.by) ? "response" : "request", details: message.text };
  }
  return { name: messageName(message), details: messageFields(message, run).map(field => field.join(" ")).join(", ") };
}

/**
 * @param {string} command
 * @param {Run} run
 * @returns {string}
 */
export function describeMove(command, run) {
  const [verb, target, value] = command.split(" ");
  const message = run.messages.get(Number(target));
  const object = message ? `${message.by} → ${message.to}: ${describeMessage(message, run).name}` : target;
  /** @type {Record<string, string>} */
  const sentences = {
    deliver: `Deliver ${object}`, copy: `Deliver a copy of ${object}`, lose: `Drop ${object}`,
    start: `${target} restarts`, propose: `${target} gets the command ${value}`, put: `${target} writes ${value}`,
    get: `${target} reads`, read: `C2 reads at ${target}`,
  };
  return sentences[verb] ?? Words.command(command, run.presentation);
}

/**
 * Describes what a server did in an event, and its state afterwards. Timers are left out, because they are random.
 * @param {Run} run
 * @param {number} number
 * @returns {string[]} Phrases that follow the server's name.
 */
export function describeOutcome(run, number) {
  const { by, lines } = run.events[number];
  const server = run.worldAfter(number).servers.get(by);
  if (!server?.isUp) return [];
  const { role, term, vote, lastIndex, commit, disk, marks } = server;
  /** @type {Message[]} */
  const sent = lines.filter((/** @type {Line} */ line) => line.is === "send");
  return [
    `is ${role === "leader" ? "the" : "a"} ${role} in term ${term}`,
    vote ? `has voted for ${vote}` : "has no vote on record",
    `has a log that ends at index ${lastIndex}`, `has commit index ${commit}`,
    ...(run.presentation.shows("disks") ? [`has synced its log up to index ${disk.synced}`] : []),
    ...marks.map((/** @type {string[]} */ [, label, text]) => `has ${text} as the ${label}`),
    ...sent.map(message => `sends ${message.to} “${message.text}”`),
  ];
}
