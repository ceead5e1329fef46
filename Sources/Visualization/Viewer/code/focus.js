// Which of a step's events the code pane opens at, and which of an event's functions it shows first.

import { isPartNamed } from "../cluster/highlights.js";
import { changesIn, importanceOf } from "./changes.js";

/** @import { CodePath, RunEvent, Source, SourceFunction } from "../types.js" */
/** @import { Change } from "./changes.js" */

/** @typedef {{ event: RunEvent, change: Change }} Focus */

/** @typedef {{ highlights: string[], functionName: string }} Subject What a step is about. */

/**
 * Returns the event that a step is about.
 * @param {Run} run
 * @param {number} first The step's first event.
 * @param {Subject} subject
 * @param {string} [wanted] A function that the event must execute.
 * @returns {Focus | undefined}
 */
export function focusOfStep(run, first, { highlights, functionName }, wanted = "") {
  const own = focusAmong(run, first, highlights, functionName) ?? focusAmong(run, first, highlights, "");
  if (!wanted || (run.source && extentOf(run.source, own?.event.executed ?? [], wanted) > 0)) return own;
  return focusAmong(run, first, [], wanted);
}

/**
 * Rates a step as an example of a function. It is best if the function decides the step's event.
 * @param {Run} run
 * @param {number} first
 * @param {Subject} subject
 * @param {string} wanted
 * @returns {number} Zero if the step does not execute the function.
 */
export function fitOf(run, first, subject, wanted) {
  const { source } = run;
  if (!source) return 0;
  const extent = extentOf(source, run.events.slice(first).flatMap(({ executed = [] }) => executed), wanted);
  const focus = extent > 0 && focusOfStep(run, first, subject);
  const deciding = focus && source.functions[decidingPath(source, focus, subject.functionName).function];
  return deciding && isFunctionNamed(deciding, wanted) ? Infinity : extent;
}

/**
 * A step in which nothing happens can name a function that ran earlier.
 * @param {Run} run
 * @param {number} first
 * @param {string[]} highlights
 * @param {string} wanted A function that the event must execute, if any.
 * @returns {Focus | undefined}
 */
function focusAmong(run, first, highlights, wanted) {
  const { source } = run;
  const isOver = first === run.events.length;
  /** @type {RunEvent[]} */
  const events = run.events.slice(isOver && wanted ? 0 : first).filter(({ executed }) => executed?.length);
  if (!source || !wanted) return focusOf(run, events, highlights);
  const extents = events.map(({ executed = [] }) => extentOf(source, executed, wanted));
  // With nothing else to go by, the best example is the event that runs most of the function.
  const least = highlights.length && !isOver ? 1 : Math.max(1, ...extents);
  return focusOf(run, events.filter((_, place) => extents[place] >= least), highlights);
}

/**
 * Returns the event that made the most important change to the first of the highlighted parts that any event concerns.
 * @param {Run} run
 * @param {RunEvent[]} events
 * @param {string[]} highlights
 * @returns {Focus | undefined}
 */
function focusOf(run, events, highlights) {
  const all = changesIn(run, events);
  const candidates = highlights.map(name => all.filter(({ change }) => change.parts.some(isPartNamed.bind(null, name))))
    .find(found => found.length) ?? all;
  const best = Math.min(...candidates.map(({ change }) => importanceOf(change)));
  const equals = candidates.filter(({ change }) => importanceOf(change) === best);
  // Replies add up, so the last one leads to the state that the step describes.
  return equals.at(["acknowledgment", "voteReceived", "response"].includes(equals[0]?.change.kind) ? -1 : 0);
}

/**
 * @param {SourceFunction} subject
 * @param {string} wanted A name such as `Log.store`, or a location such as `Log.swift:80`.
 * @returns {boolean}
 */
function isFunctionNamed(subject, wanted) {
  return wanted === subject.name || wanted === locationOf(subject);
}

/**
 * @param {SourceFunction} subject
 * @returns {string}
 */
export function locationOf({ path, line }) { return `${path.replace(/^.*\//, "")}:${line}`; }

/**
 * @param {Source} source
 * @param {number[]} executed Indices into the source's paths.
 * @param {string} wanted
 * @returns {number} How much of a function ran on the longest of these paths, or 0 if none is in that function.
 */
function extentOf(source, executed, wanted) {
  return Math.max(0, ...executed.map(index => source.paths[index])
    .filter(path => isFunctionNamed(source.functions[path.function], wanted))
    .map(path => executedText(source.functions[path.function], path).length));
}

/**
 * Returns the path through the wanted function, or else through the one whose executed code best matches a change.
 * @param {Source} source
 * @param {Focus} focus
 * @param {string} wanted
 * @returns {CodePath}
 */
export function decidingPath(source, { event, change }, wanted) {
  const paths = (event.executed ?? []).map(index => source.paths[index]);
  const { kind, isUpToLesson } = change;
  const scores = paths.map(path => {
    const subject = source.functions[path.function];
    const text = executedText(subject, path);
    const ownership = { lesson: isUpToLesson ? 6 : 1, earlierLesson: 1, given: 0 }[subject.origin];
    const refuses = (kind === "rejection" || kind === "refusal") && /else \{[^}]*return [^}]/.test(text);
    // The length only breaks ties.
    return 2 * (mentions(text, change) + mentions(subject.name, change)) + ownership + (refuses ? 3 : 0)
      + text.length / (text.length + 1000) + (isFunctionNamed(subject, wanted) ? 100 : 0);
  });
  return paths[scores.indexOf(Math.max(...scores))];
}

/**
 * @param {string} text
 * @param {Change} change
 * @returns {number} How many of the change's words the text has.
 */
export function mentions(text, { words }) {
  return words.filter(word => new RegExp(`\\b${word}\\b`, "i").test(text)).length;
}

/**
 * @param {SourceFunction} subject
 * @param {CodePath} path
 * @returns {string} The function without its comments and the code that did not run.
 */
function executedText({ text, comments }, { skipped }) {
  let [kept, end] = ["", 0];
  for (const [start, stop] of [...comments, ...skipped].sort(([one], [other]) => one - other)) {
    kept += text.slice(end, Math.max(end, start));
    end = Math.max(end, stop);
  }
  return (kept + text.slice(end)).replace(/\s+/g, " ");
}
