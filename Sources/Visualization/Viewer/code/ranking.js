// Which of a step's events, and which of an event's functions, to show first. The less often a run takes a path through
// a function, the more that path says about an event. Routing and getters run the same way every time.

/** @import { CodePath, RunEvent, Source, SourceFunction } from "../types.js" */

/** A path counts as this many times more common than it is, so that the lesson's own code comes first. */
const originWeights = { lesson: 1, earlierLesson: 3, given: 9 };

/**
 * @param {SourceFunction} subject
 * @param {string} wanted A name such as `Log.store`, or a location such as `Log.swift:80`.
 * @returns {boolean}
 */
export function isFunctionNamed(subject, wanted) {
  return wanted === subject.name || wanted === locationOf(subject);
}

/**
 * @param {SourceFunction} subject
 * @returns {string}
 */
export function locationOf({ path, line }) { return `${path.replace(/^.*\//, "")}:${line}`; }

/**
 * @param {SourceFunction} subject
 * @returns {boolean} Whether it is so short that it can only fetch or forward a value.
 */
function isOneLine({ text }) { return !text.includes("\n"); }

/**
 * @param {SourceFunction} subject
 * @returns {boolean}
 */
export function isOwnDecision(subject) { return subject.origin === "lesson" && !isOneLine(subject); }

/**
 * @param {Source} source
 * @param {CodePath} path
 * @param {string} wanted
 * @returns {number} Lower for a more important path, and 0 only for the wanted function.
 */
function rankOf(source, path, wanted) {
  const subject = source.functions[path.function];
  if (isFunctionNamed(subject, wanted)) return 0;
  return path.count * originWeights[subject.origin] * (isOneLine(subject) ? originWeights.given : 1);
}

/**
 * @param {Source} source
 * @param {RunEvent} event
 * @param {string} wanted The function to put first, if any.
 * @returns {CodePath[]} The paths that the event executed, the most important first.
 */
export function rankedPaths(source, event, wanted) {
  return (event.executed ?? []).map(index => source.paths[index])
    .sort((one, other) => rankOf(source, one, wanted) - rankOf(source, other, wanted));
}

/**
 * @param {Source} source
 * @param {RunEvent[]} events
 * @param {string} wanted
 * @returns {RunEvent | undefined} The last of the events with the most important path.
 */
export function mainEvent(source, events, wanted) {
  const ranks = events.map(({ executed = [] }) =>
    Math.min(...executed.map(index => rankOf(source, source.paths[index], wanted))));
  return events[ranks.lastIndexOf(Math.min(...ranks))];
}
