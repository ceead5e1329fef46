// The playground's page while it shows a challenge. The address holds the challenge's name and the moves so far.

import { addHistoryEntry, readAddress, writeAddress } from "../address.js";
import { find, html } from "../dom.js";
import { Attempt } from "./attempt.js";
import { drawBoard } from "./board.js";
import { describeEffect, describeHarm, describeMove } from "./descriptions.js";
import { challengeLayout } from "./layout.js";
import { describeNearMiss } from "./near-miss.js";
import { replayCorrectly } from "./replay.js";

/** @import { Actions } from "../cluster/inspector.js" */
/** @import { Challenge, Content } from "../types.js" */

/** The version of a link's format, which `Notes/reference/challenges.md` describes. */
const linkFormat = "1";

/** The longest that the animation of a move, and that of a replay, may take, in milliseconds. */
const [maxMoveDuration, maxReplayDuration] = [1000, 12_000];

/**
 * Opens the challenge that the address names.
 * @param {Content} content
 * @param {Viewer} viewer
 */
export async function openChallenge({ challenges, module: encoded }, viewer) {
  const header = find(document, "main > header");
  header.append(html("a", { href: "challenges.html" }, "All challenges"));
  try {
    const name = readAddress().get("challenge");
    const challenge = challenges.find(other => other.name === name);
    if (!challenge) throw new Error(`This copy of the site cannot run the challenge “${name}”.`);
    const { module } = await Servers.load(encoded);
    const solution = await Attempt.start(module, challenge);
    for (const command of challenge.solution) solution.make(command);
    // A winning link moves the focus to its verdict, which must be visible by then.
    document.querySelector(".loading")?.remove();
    await new ChallengePage(viewer, module, solution, challenges[challenges.indexOf(challenge) + 1]).followAddress();
  } catch (error) {
    viewer.element.hidden = true;
    header.after(html("p", { class: "notice", role: "alert" }, error instanceof Error ? error.message : String(error)));
  }
}

class ChallengePage {
  /**
   * @param {Viewer} viewer
   * @param {WebAssembly.Module} module
   * @param {Attempt} solution
   * @param {Challenge} [next]
   */
  constructor(viewer, module, solution, next) {
    this.viewer = viewer;
    this.module = module;
    this.challenge = solution.challenge;
    this.solution = solution.commands;
    this.attempt = solution;
    /** @type {string[]} The moves that Redo makes. */
    this.future = [];
    /** Starting servers is asynchronous, so actions wait for each other. */
    this.queue = Promise.resolve();
    this.panel = challengeLayout(viewer.element, solution, next);

    /** @type {Record<string, () => void | Promise<void>>} */
    const actions = {
      undo: () => this.rewind(this.attempt.commands.length - 1), restart: () => this.rewind(0),
      redo: () => this.move(this.future[0]), solution: () => this.loadSolution(), replay: () => this.toggleReplay(),
    };
    viewer.element.addEventListener("click", ({ target }) => {
      const button = /** @type {Element} */ (target).closest("button");
      const { move, action } = button && button.ariaDisabled !== "true" ? button.dataset : {};
      if (move) this.enqueue(() => this.ownMove(move));
      if (action) this.enqueue(actions[action]);
    });
    const movesOf = (/** @type {string} */ subject) => this.attempt.offered.filter(move => move.subject === subject);
    viewer.stage.inspector.actions = /** @returns {Actions} */ () => ({
      forServer: movesOf, forMessage: ({ n }) => movesOf(String(n)),
      perform: command => this.enqueue(() => this.ownMove(command)),
    });
    addEventListener("hashchange", () => this.enqueue(() => this.followAddress()));
  }

  /** @param {() => void | Promise<void>} action */
  enqueue(action) { this.queue = this.queue.then(action).catch(error => this.report(error.message)); }

  /** @param {string} problem */
  report(problem) { find(this.panel, ".notice").textContent = problem; }

  /** Replays the moves in the address. A link claims no result, so the verdict always comes from the checkers. */
  async followAddress() {
    const address = readAddress();
    const format = address.get("v") ?? linkFormat;
    const moves = format === linkFormat ? address.get("moves") ?? "" : "";
    const commands = moves.split(".").filter(Boolean).map(move => move.replaceAll("-", " "));
    [this.attempt, this.future] = [await Attempt.start(this.module, this.challenge), []];
    const refused = commands.findIndex(command => !this.attempt.make(command));
    await this.show();
    if (format !== linkFormat) this.report(`This link has format ${format}, but this site reads only ${linkFormat}.`);
    if (refused >= 0) this.report(`The link stops at move ${refused + 1}: “${commands[refused]}” is not possible.`);
  }

  updateAddress() {
    const moves = this.attempt.commands.map(command => command.replaceAll(" ", "-")).join(".");
    writeAddress({ challenge: this.challenge.name, ...(moves ? { v: linkFormat, moves } : {}) });
  }

  /**
   * Makes a move that the player chose. Opening a link or stepping through a solution does not solve a challenge.
   * @param {string} command
   */
  async ownMove(command) {
    await this.move(command);
    if (!this.attempt.isWon) return;
    // Firefox gives each local file its own storage, so the list of challenges has to store the solution itself.
    if (location.protocol === "file:") {
      document.body.append(html("iframe", { src: `challenges.html${location.hash}`, hidden: "" }));
    }
    try {
      localStorage.setItem(`raftlabs.challenge.${this.challenge.name}`, location.hash.slice(1));
    } catch {
      this.report("This browser blocks storage, so it will not remember your solution. Keep the link instead.");
    }
  }

  /** @param {string} [command] */
  async move(command) {
    if (!command || !this.attempt.make(command)) return;
    this.future = command === this.future[0] ? this.future.slice(1) : [];
    this.updateAddress();
    await this.show();
    // The verdict describes the final state, so a winning move shows that at once.
    const { isWon, moveStart } = this.attempt;
    if (!isWon) this.viewer.stage.playback.present(moveStart, { maxDuration: maxMoveDuration });
  }

  /**
   * @param {number} count The number of moves to make. Redo makes the others.
   * @param {string[]} [commands]
   */
  async rewind(count, commands = [...this.attempt.commands, ...this.future]) {
    this.attempt = await Attempt.start(this.module, this.challenge);
    for (const command of commands.slice(0, Math.max(0, count))) this.attempt.make(command);
    this.future = commands.slice(this.attempt.commands.length);
    this.updateAddress();
    await this.show();
  }

  async loadSolution() {
    // The browser's Back button returns to the player's own moves.
    addHistoryEntry();
    await this.rewind(0, this.solution);
    find(this.panel, "[data-action=redo]").focus();
  }

  async toggleReplay() {
    const { viewer, attempt } = this;
    if (viewer.run !== attempt.run) return this.showRun(attempt.run);
    const { run, server } = await replayCorrectly(this.module, attempt);
    this.showRun(run, [server]);
    viewer.stage.playback.present(run.setupEvents, { maxDuration: maxReplayDuration });
    find(viewer.element, ".whose-run").scrollIntoView({ block: "nearest" });
  }

  /**
   * @param {Run} run
   * @param {string[]} [highlights]
   */
  showRun(run, highlights = []) {
    const { viewer } = this;
    const isOwn = run === this.attempt.run;
    find(viewer.element, ".whose-run").textContent = isOwn ? "Faulty servers" : "Correct servers";
    find(this.panel, "[data-action=replay]").textContent = isOwn
      ? "Replay on correct servers" : "Back to the faulty servers";
    viewer.element.classList.toggle("replaying", !isOwn);
    viewer.stage.highlights = highlights;
    viewer.open(run);
    viewer.last();
  }

  async show() {
    const { attempt, panel, future } = this;
    const { run, commands, isWon } = attempt;
    if (isWon) await this.describeWin();
    this.showRun(run);
    this.report(isWon ? "" : run.violation?.text ?? "");
    find(panel, ".near-miss").textContent = describeNearMiss(run);
    drawBoard(find(panel, ".board"), attempt);
    const moves = commands.map(command => describeMove(command, run));
    find(panel, ".own-moves").replaceChildren(...moves.map(text => html("li", {}, text)));
    find(panel, ".progress").textContent = isWon ? "Solved." : moves.length
      ? `Not solved. Move ${moves.length}: ${moves.at(-1)}. ${describeEffect(run, attempt.moveStart)}`
      : "Time stands still: a message arrives only when you deliver it.";
    for (const [action, list] of Object.entries({ undo: moves, restart: moves, redo: future })) {
      find(panel, `[data-action=${action}]`).ariaDisabled = String(list.length === 0);
    }
    [find(panel, ".board").hidden, find(panel, ".win").hidden] = [isWon, !isWon];
    if (isWon) find(panel, ".win h2").focus();
  }

  async describeWin() {
    const { run, commands } = this.attempt;
    const { moment, server, faulty, correct } = await replayCorrectly(this.module, this.attempt);
    const texts = {
      "h2": `Solved in ${commands.length} moves`,
      ".harm": run.violation && describeHarm(run.violation),
      ".difference": `Correct servers first differ at ${moment}. At that point:`,
      ".faulty": `The faulty ${server} ${faulty}.`, ".correct": `The correct ${server} ${correct}.`,
    };
    for (const [selector, text] of Object.entries(texts)) find(this.panel, `.win ${selector}`).textContent = text;
    find(this.panel, ".win input").setAttribute("value", location.href);
  }
}
