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
  return [new Words(run).event(event), ...effects, ...stickinessIn(event, moment)].join("; ");
}

/**
 * @param {RunEvent} event
 * @param {Moment} moment
 * @returns {string[]} The reason, if a sticky server has turned a candidate of a later term away.
 */
function stickinessIn({ by = "", lines }, { run, state }) {
  /** @type {Message | undefined} */
  const message = lines[0].is === "receive" ? run.messages.get(lines[0].n) : undefined;
  const server = state.servers.get(by);
  if (!message || !server?.sticky) return [];
  const isIgnored = message.kind === "RequestVote" && (message.term ?? 0) > server.term;
  if (!isIgnored && !(message.kind === "PreVote" && lines.some(line => line.refusal))) return [];
  const reason = server.role === "leader" ? "it is the leader" : "it may still have a leader";
  return [`${by} ${isIgnored ? "ignores" : "refuses"} it, because ${reason} (stickiness)`];
}
