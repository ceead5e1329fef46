// The clients' latest requests, or the timeline of the calls that are not linearizable.

import { html } from "../dom.js";

/** @import { Bar, Moment } from "../types.js" */

const maxRequests = 3;

/**
 * @param {Moment} moment
 * @returns {HTMLElement[]} A table, unless there are no requests.
 */
export function requestTable({ run, event }) {
  const { violation, departure, setupEvents } = run;
  if (violation?.calls && event >= (departure ?? violation.event)) return [callTimeline(violation.calls)];
  const calls = run.requests.latest(event, maxRequests)
    .filter(({ status }) => status.event >= setupEvents || status.stage === "waiting");
  const rows = calls.map(({ by, text, status }) => {
    const isLatest = !calls.some(other => other.by === by && other.status.event > status.event);
    return html("tr", isLatest ? { "data-part": `${by}:call` } : {},
      html("th", { scope: "row" }, by), html("td", {}, text), html("td", { class: status.stage }, status.text));
  });
  return rows.length ? [html("table", { class: "summary requests" }, html("caption", {}, "Requests"), ...rows)] : [];
}

/**
 * @param {Bar[]} calls
 * @returns {HTMLElement} A row for each call, with a bar from its start to its result.
 */
function callTimeline(calls) {
  const percent = 100 / Math.max(1, ...calls.map(call => call.end));
  const rows = calls.map(({ by, text, start, end, pending, conflict }) => {
    const bar = html("div", {
      class: pending ? "bar pending" : "bar",
      style: `margin-left: ${start * percent}%; width: ${(end - start) * percent}%`,
      role: "img", "aria-label": pending ? `pending since time ${start}` : `from time ${start} to ${end}`,
    });
    return html("tr", conflict ? { class: "conflict" } : {}, html("th", { scope: "row" }, by),
      html("td", {}, conflict ? `${text} ✗` : text), html("td", {}, bar));
  });
  const caption = html("caption", {}, "Calls ", html("span", {}, "Time runs to the right. Those with ✗ conflict."));
  return html("table", { class: "summary call-timeline" }, caption, ...rows);
}
