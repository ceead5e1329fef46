// Starts the page. It shows a recording, two recordings side by side, scenarios and live servers, or a challenge.

import { linkEvents, readAddress } from "./address.js";
import { openChallenge } from "./challenges/page.js";
import "./cluster/stage.js";
import { CodePane } from "./code/pane.js";
import "./commitment.js";
import { find, html, isEmbedded, prefersReducedMotion } from "./dom.js";
import "./legacy.js";
import "./requests.js";
import { openAddress } from "./scenarios/links.js";
import { Playground } from "./scenarios/playground.js";

/** @import { Content } from "./types.js" */

/** @type {Record<string, string>} The viewer's method for each key. */
const shortcuts = {
  ArrowRight: "next", ArrowLeft: "previous", ArrowDown: "next", ArrowUp: "previous", j: "nextOfServer",
  k: "previousOfServer", w: "why", Home: "first", End: "last", " ": "play", "/": "focusSearch",
};

/** How much of a failing run plays before it stops at the violation, in milliseconds of animation. */
const leadUp = 6000;

/**
 * @param {Viewer} viewer
 * @param {Playground} [playground]
 */
function listenToKeys(viewer, playground) {
  document.addEventListener("keydown", event => {
    const { key } = event;
    const target = /** @type {Element} */ (event.target);
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    // A presentation remote sends these keys, whichever control has the focus.
    const page = { PageUp: -1, PageDown: 1 }[key];
    if (page && playground?.scenario && !viewer.quizNow && !target.closest(".functions")) {
      event.preventDefault();
      return playground.move(page);
    }
    if (target.closest("input:not([name=time]), select, .site-bar")) return;
    if (key === " " && target.closest("button")) return;
    if (target.closest(".code") && !["ArrowLeft", "ArrowRight"].includes(key)) return;
    // These keys scroll the page, unless the sequence diagram is shown.
    if (["ArrowUp", "ArrowDown"].includes(key) && viewer.element.dataset.view !== "sequence") return;
    const offset = { ArrowLeft: -1, ArrowRight: 1 }[key];
    const { isExpert, isSimple } = viewer.stage;
    if (offset && playground?.isScripted && !isExpert && !target.matches("input")) playground.move(offset);
    else if (key === " " || (shortcuts[key] && !isSimple)) Reflect.get(viewer, shortcuts[key]).call(viewer);
    else return;
    event.preventDefault();
  });
}

/**
 * Shows a recording's code, or the command that adds it.
 * @param {Viewer} viewer
 */
function offerCode(viewer) {
  const { source, replayCommand } = viewer.run;
  const hint = find(document, ".code-hint");
  hint.hidden = !replayCommand;
  hint.append("To see the lines of your code that each event executes, run ", html("code", {}, replayCommand),
    " and reload this page.");
  if (!source) return;
  viewer.code = new CodePane(viewer);
  viewer.code.list(0);
}

/** @param {string} lines */
function showRecording(lines) {
  const run = new Run(lines);
  const viewer = new Viewer(run, find(document, ".viewer"));
  const { stage } = viewer;
  listenToKeys(viewer);
  // A history of calls has no servers to animate.
  const isHistory = run.servers.length === 0;
  viewer.element.classList.toggle("history", isHistory);
  if (isHistory) stage.setView("sequence");
  stage.setExpert(isHistory || (run.violation?.drawing !== undefined && !run.violation.calls));
  viewer.announcesViolation = true;
  offerCode(viewer);
  if (linkEvents(viewer)) return;
  const { timeline } = stage.playback;
  if (run.violation) stage.playback.replayTime = Math.max(0, timeline.end - leadUp);
  if (run.lead) viewer.select(run.lead.event);
  else if (isHistory || prefersReducedMotion()) viewer.select(run.violation?.event ?? 0);
  else stage.playback.play(stage.playback.replayTime);
}

/** @param {string} json */
function showComparison(json) {
  listenToKeys(new Comparison(JSON.parse(json)).viewers[0]);
}

/**
 * @param {string} json
 * @returns {Promise<void>} Resolves when the first run is shown.
 */
function showPlayground(json) {
  /** @type {Content} */
  const content = JSON.parse(json);
  const { presentation, module } = content;
  document.body.classList.add(presentation);
  document.body.classList.toggle("simple", presentation === "tour" || presentation === "loop");
  find(document, ".without-servers").hidden = presentation !== "playground" || module !== undefined;
  const viewer = new Viewer(new Run('{"is":"run","servers":0}'), find(document, ".viewer"));
  const challenge = readAddress().get("challenge");
  // A challenge rearranges the page, so entering or leaving one starts afresh.
  addEventListener("hashchange", event => {
    if (readAddress().get("challenge") === challenge) return;
    event.stopImmediatePropagation();
    location.reload();
  });
  if (challenge !== null) return openChallenge(content, viewer);
  if (presentation === "story") viewer.code = new CodePane(viewer);
  const playground = new Playground(content, viewer);
  if (presentation === "loop") playground.loop();
  else listenToKeys(viewer, playground);
  if (presentation === "tour") {
    playground.narration.offer([
      ["Break a cluster", "playground.html"], ["Solve a challenge", "challenges.html"],
      ["Start lesson 1", "lesson-1.html"],
    ]);
  }
  playground.enqueue(() => openAddress(playground, readAddress()));
  return playground.queue;
}

if (isEmbedded) {
  document.body.classList.add("embedded");
  const reportHeight = () => parent.postMessage({ viewerHeight: Math.ceil(document.body.offsetHeight) }, "*");
  new ResizeObserver(reportHeight).observe(document.body);
}
const pageData = find(document, "script[type='application/json']");
/** @type {Record<string, (text: string) => void | Promise<void>>} */
const pageKinds = { run: showRecording, comparison: showComparison, servers: showPlayground };
Promise.resolve(pageKinds[pageData.id](pageData.textContent ?? ""))
  .then(() => document.querySelector(".loading")?.remove());
