// The sentence below the picture.

/** @import { Message, Moment, RunEvent } from "../types.js" */

/**
 * Describes the event and its most important effects.
 * @param {Moment} moment
 * @returns {string}
 */
export function captionOf(moment) {
  const { run } = moment;
  /** @type {RunEvent | undefined} */
  const event = run.events[moment.event];
  if (!event) return "";
  const types = ["effect", "return", ...(run.presentation.shows("disks") ? ["write", "sync"] : [])];
  const effects = event.lines.slice(1).filter(line => types.includes(line.is)).map(({ is, by, text }) =>
    is === "sync" ? `${by} syncs` : is === "write" ? `${by} ${text}` : text);
  return [new Words(run).event(event), ...effects, ...reasonToIgnore(event, moment)].join("; ");
}

/**
 * @param {RunEvent} event
 * @param {Moment} moment
 * @returns {string[]} The reason, if a server has turned away a pre-candidate, or a candidate of a later term.
 */
export function reasonToIgnore({ by = "", lines }, { run, state }) {
  /** @type {Message | undefined} */
  const message = lines[0].is === "receive" ? run.messages.get(lines[0].n) : undefined;
  const server = state.servers.get(by);
  if (!message || !server) return [];
  const isPreVote = message.kind === "PreVote";
  const isIgnored = isPreVote
    ? !lines.some(line => line.is === "send") : message.kind === "RequestVote" && (message.term ?? 0) > server.term;
  if (!isIgnored && !(isPreVote && lines.some(line => line.refusal))) return [];
  const because = `${by} ${isIgnored ? "ignores" : "refuses"} the ${message.kind}, because`;
  if (server.voters?.length === 0 && server.lastIndex === 0) return [`${because} it belongs to no cluster yet`];
  if (!server.sticky) return [];
  return [`${because} ${server.role === "leader" ? "it is the leader" : "it may still have a leader"} (stickiness)`];
}
