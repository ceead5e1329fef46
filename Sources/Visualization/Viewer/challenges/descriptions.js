// A challenge's messages, moves and servers in words.

import { reasonToIgnore } from "../cluster/caption.js";
import { messageFields, messageName } from "../cluster/inspector.js";

/** @import { Line, Message, RunEvent, Violation } from "../types.js" */

/**
 * @param {Message} message
 * @param {Run} run
 * @returns {{ name: string, details: string }}
 */
export function describeMessage(message, run) {
  if (message.term === undefined) {
    return { name: run.servers.includes(message.by) ? "response" : "request", details: message.text };
  }
  const fields = messageFields(message, run);
  const entries = message.fields.entries ? ` with ${Object.fromEntries(fields).entries}` : "";
  const details = fields.filter(([label]) => label !== "entries").map(field => field.join(" ")).join(", ");
  return { name: messageName(message) + entries, details };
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
 * Describes a server after an event. Timers are left out, because they are random.
 * @param {Run} run
 * @param {number} event
 * @param {string} name
 * @returns {string[]} Phrases that follow the server's name.
 */
function describeState(run, event, name) {
  const server = run.worldAfter(event).servers.get(name);
  if (!server?.isUp) return [];
  const { role, term, vote, lastIndex, commit, disk, marks } = server;
  const log = [`has ${lastIndex} ${lastIndex === 1 ? "entry" : "entries"}`, `has commit index ${commit}`];
  return [
    `is ${role === "leader" ? "the" : "a"} ${role} in term ${term}`,
    vote ? `has voted for ${vote}` : "has no vote on record", ...(lastIndex ? log : []),
    ...(run.presentation.shows("disks") ? [`has synced up to index ${disk.synced}`] : []),
    ...marks.map((/** @type {string[]} */ [, , value]) => `stores the value “${value}”`),
  ];
}

/**
 * @param {Run} run
 * @param {number} event
 * @returns {string[]} Phrases for the state of the event's server afterwards, and for what it sent.
 */
export function describeOutcome(run, event) {
  const { by, lines } = run.events[event];
  /** @type {Message[]} */
  const sent = lines.filter((/** @type {Line} */ line) => line.is === "send");
  return [...describeState(run, event, by),
    ...sent.map(({ to, text }) => run.servers.includes(to) ? `sends ${to} “${text}”` : `answers ${to} (${text})`)];
}

/**
 * @param {string[]} phrases
 * @param {string[]} others
 * @returns {string} The phrases that are not among the others, as a list.
 */
export function phrasesNotIn(phrases, others) {
  return new Intl.ListFormat("en").format(phrases.filter(phrase => !others.includes(phrase)));
}

/**
 * @param {Run} run
 * @param {number} first The first event of the last move.
 * @returns {string} How the move changed a server, if it had only one event, or why servers ignored a candidate.
 */
export function describeEffect(run, first) {
  const reasons = run.events.slice(first).flatMap((/** @type {RunEvent} */ event) =>
    reasonToIgnore(event, { run, event: event.number, state: run.worldAfter(event.number) }));
  if (reasons.length || first !== run.events.length - 1) return [...new Set(reasons)].map(text => `${text}.`).join(" ");
  const { by } = run.events[first];
  const changes = phrasesNotIn(describeState(run, first, by), describeState(run, first - 1, by));
  return changes && `Now ${by} ${changes}.`;
}

/**
 * @param {Violation} violation
 * @returns {string}
 */
export function describeHarm({ property, text, calls = [] }) {
  const conflict = calls.filter(call => call.conflict).map(call => `${call.by}’s ${call.text}`).join(" and ");
  return `${property} is violated. ${conflict ? `These results contradict each other: ${conflict}.` : text}`;
}
