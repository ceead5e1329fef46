// The symbols of messages and of a lesson's cells.

import { svg } from "../dom.js";

/** @import { Cell, Entry, Message } from "../types.js" */

/** @typedef {"vote" | "entries" | "heartbeat" | "other"} MessageKind */
/** @typedef {{ kind: MessageKind, isReply?: boolean, isRefusal?: boolean, label?: string, term?: number }} Look */

/** Each kind has its own shape, so that no information depends on color alone. */
const messageShapes = {
  vote: "M0 -9L9 0L0 9L-9 0z",
  entries: "M-7 -7h14v14h-14z",
  heartbeat: "M-5 0a5 5 0 1 0 10 0a5 5 0 1 0 -10 0z",
  other: "M0 -8L8 6h-16z",
};
export const crossShape = "M-6 -6l12 12m0 -12l-12 12";
export const lockShape = "M-7 -2h2v-2a5 5 0 0 1 10 0v2h2v11h-14zM-2.5 -2h5v-2a2.5 2.5 0 0 0 -5 0z";

/** @type {Record<string, string | undefined>} The labels of the messages between servers that have one. */
const raftLabels = {
  PreVote: "PreVote", TimeoutNow: "TimeoutNow", ConfirmLeadership: "confirm", ReadIndex: "ReadIndex",
};
const maxLabelLength = 14;

/**
 * Returns the label that the lesson gave an entry, or else its command if that is short enough to display.
 * @param {Entry | undefined} entry
 * @returns {string | undefined}
 */
export function commandIn(entry) {
  return entry?.[2] ?? entry?.[4];
}

/**
 * @param {Message} message
 * @param {Run} run
 * @param {boolean} isSimple Whether no-op entries are hidden. A message that carries one then looks like a heartbeat.
 * @returns {Look}
 */
export function lookOf(message, run, isSimple) {
  const { kind, fields, refusal: isRefusal, by, to, sentIn, term, entries } = message;
  if (entries) return { kind: "entries", term: entries[0], label: message.label || entries[1] };
  if (term === undefined) return { kind: "other", isReply: to.startsWith("C"), isRefusal, label: message.label };
  const label = message.label || raftLabels[kind];
  switch (kind) {
    case "RequestVote": case "PreVote": return { kind: "vote", label };
    case "RequestVoteReply": case "PreVoteReply": return { kind: "vote", isReply: true, isRefusal };
    case "InstallSnapshot": return { kind: "other", label: label ?? `bytes ${fields.offset}–${fields.end}` };
    case "AppendEntries": {
      if (fields.entries === 0) return { kind: "heartbeat" };
      /** @type {Entry | undefined} */
      const entry = run.worldAfter(sentIn).servers.get(by)?.entry((fields.prevLogIndex ?? 0) + 1);
      if (isSimple && entry?.[3] === "noop") return { kind: "heartbeat" };
      return { kind: "entries", label: commandIn(entry), term: entry?.[0] };
    }
    case "AppendEntriesReply": {
      /** @type {Message | undefined} The message that the sender was handling. */
      const request = run.messages.get(run.events[sentIn].lines[0].n);
      const isHeartbeat = request && request.sentIn < sentIn && lookOf(request, run, isSimple).kind === "heartbeat";
      return { kind: isHeartbeat ? "heartbeat" : "entries", isReply: true, isRefusal, term };
    }
    default: return { kind: "other", isReply: kind.endsWith("Reply"), isRefusal, label };
  }
}

/**
 * @param {Look} look
 * @returns {{ width: number, height: number }}
 */
export function symbolSize({ label }) {
  return label ? { width: 12 + 9.5 * Math.min(label.length, maxLabelLength), height: 22 } : { width: 16, height: 16 };
}

/**
 * @param {Look} look
 * @returns {SVGElement}
 */
export function messageSymbol({ kind, isReply, isRefusal, label, term = 1 }) {
  const classes = `token ${kind} term${term % 6}${isReply ? " reply" : ""}${isRefusal ? " refusal" : ""}`;
  if (!label) {
    return svg("g", { class: classes }, svg("path", { d: messageShapes[kind] + (isRefusal ? "M-9 9L9 -9" : "") }));
  }
  const { width, height } = symbolSize({ kind, label });
  const box = svg("rect", { x: -width / 2, y: -height / 2, width, height, rx: 3 });
  const text = label.length <= maxLabelLength ? label : `${label.slice(0, maxLabelLength - 1)}…`;
  return svg("g", { class: classes }, box, svg("text", { y: 5 }, text));
}

/**
 * @param {Cell} cell
 * @param {{ x: number, y: number, width: number, height: number }} box
 * @returns {SVGElement}
 */
export function cellShape([text, note, style, color], box) {
  const x = box.x + box.width / 2;
  return svg("g", { class: `cell ${style} term${color % 6}` }, svg("rect", { ...box, rx: 3 }),
    svg("text", { x, y: box.y + 0.45 * box.height, "font-size": Math.min(15, 0.7 * box.width) }, text),
    svg("text", { class: "note", x, y: box.y + 0.86 * box.height }, note));
}
