// A page with scenarios and live servers. It shows a step of a scenario, or a run that the user controls.

import { addHistoryEntry, readAddress, writeAddress } from "../address.js";
import { isInPicture, partsNamed } from "../cluster/highlights.js";
import { flightTime } from "../cluster/timeline.js";
import { find, isEmbedded, prefersReducedMotion } from "../dom.js";
import { messageActions, serverActions } from "./actions.js";
import { Catalog } from "./catalog.js";
import { openAddress } from "./links.js";
import { Narration } from "./narration.js";
import { RecordedServers } from "./story.js";
import { Toolbar } from "./toolbar.js";

/** @import { Actions } from "../cluster/inspector.js" */
/** @import { Playback } from "../cluster/playback.js" */
/** @import { Content } from "../types.js" */
/** @import { Scenario } from "./catalog.js" */

/** A step that would take longer than this, in milliseconds, plays faster. */
const maxStepDuration = 12_000;

const once = (/** @type {string} */ order) => ({ order, times: 1 });

export class Playground {
  /**
   * @param {Content} content
   * @param {Viewer} viewer
   */
  constructor(content, viewer) {
    this.viewer = viewer;
    /** @type {Playback} */
    this.playback = viewer.stage.playback;
    this.catalog = new Catalog(content);
    this.presentation = content.presentation;
    this.narration = new Narration(find(document, ".narration"), offset => this.move(offset));
    this.toolbar = new Toolbar(find(document, ".toolbar"), () => viewer.run, command => {
      const { isPlaying, isBounded } = this.playback;
      this.perform(command, (isPlaying && !isBounded) || !viewer.run.presentation.hasTimers);
    });
    /** @type {Play | null} */
    this.play = null;
    /** @type {Scenario | null} */
    this.scenario = null;
    this.step = 0;
    /** Whether the run is the current step of the scenario, and not the user's own. */
    this.isScripted = false;
    /** The last event that the user has seen. Playback computes a few events more. */
    this.seen = 0;
    /** The events that the user's last command caused. */
    this.commanded = { first: 0, last: 0 };
    /** @type {string[]} The links of the branches that the user has left. */
    this.branches = [];
    /** Starting a run is asynchronous, so changes wait for each other. */
    this.queue = Promise.resolve();
    /** @type {HTMLSelectElement} */
    this.sceneMenu = find(document, "[name=scene]");
    /** @type {HTMLSelectElement} */
    this.branchMenu = find(document, "[name=branch]");
    /** @type {HTMLSelectElement} */
    this.sizeMenu = find(document, "[name=size]");
    this.connect();
  }

  connect() {
    const { viewer, sceneMenu, branchMenu, sizeMenu } = this;
    sceneMenu.replaceChildren(...this.catalog.menu());
    sceneMenu.hidden = this.presentation !== "playground";
    sceneMenu.addEventListener("change", () => {
      this.branches = [];
      this.visit(new URLSearchParams(sceneMenu.value));
    });
    sizeMenu.append(...[1, 2, 3, 4, 5, 6, 7, 8, 9].map(count =>
      new Option(count === 1 ? "1 server" : `${count} servers`, String(count))));
    sizeMenu.addEventListener("change", () => {
      this.branches = [];
      this.visit(new URLSearchParams({ lesson: String(this.play?.lesson), servers: sizeMenu.value }));
    });
    branchMenu.addEventListener("change", () => {
      const run = branchMenu.value;
      this.keepBranch();
      this.visit(new URLSearchParams({ run }));
    });
    addEventListener("hashchange", () => this.enqueue(() => openAddress(this, readAddress())));
    for (const button of viewer.element.querySelectorAll(".controls [data-order]")) {
      button.addEventListener("click", () => this.perform(button.getAttribute("data-order") ?? "", false));
    }
    viewer.selects = () => { this.seen = Math.max(this.seen, viewer.selected); };
    viewer.rests = () => {
      viewer.code?.update();
      this.updateAddress();
    };
    viewer.play = () => {
      const hasNextStep = this.isScripted && this.presentation !== "loop" && this.scenario?.steps[this.step + 1];
      if (hasNextStep && this.playback.isOver && !this.playback.isPlaying) this.move(1);
      else viewer.stage.toggle();
    };
    viewer.goOn = () => { if (this.playback.supply?.()) viewer.next(); };
    /** @type {Actions} */
    const actions = {
      forServer: (name, state) => serverActions(name, state, viewer.run),
      forMessage: messageActions,
      // Without timers, playback stops by itself whenever the clients are idle.
      perform: (command, wasPlaying) => this.perform(command, wasPlaying || !viewer.run.presentation.hasTimers),
    };
    viewer.stage.inspector.actions = () => this.isLive && !viewer.quizNow ? actions : null;
    setInterval(() => { if (this.playback.isPlaying) this.updateAddress(); }, 1000);
  }

  get isLive() { return this.play !== null && !(this.play.servers instanceof RecordedServers); }

  /**
   * Runs a change after the earlier ones, and reports its failure on the page.
   * @param {() => Promise<void>} change
   */
  enqueue(change) {
    this.queue = this.queue.then(change).catch(error => this.report(error));
  }

  /** @param {unknown} problem An error or a message. An empty message hides the previous one. */
  report(problem) {
    find(document, ".notice").textContent = problem instanceof Error ? problem.message : String(problem);
  }

  // Opening

  /**
   * Opens an address as a new entry of the browser's history.
   * @param {URLSearchParams} address
   */
  visit(address) {
    this.enqueue(async () => {
      this.updateAddress();
      addHistoryEntry();
      await openAddress(this, address);
    });
  }

  /**
   * @param {Scenario} scenario
   * @param {number} place
   * @param {string} [wanted] The function whose code to show, instead of the one that the step names.
   */
  async openStep(scenario, place, wanted) {
    const { story, before, commands, highlights, isSetup, functionName } = scenario.steps[place];
    const play = await this.catalog.start(story.settings, before.map(once), story);
    const first = play.run.events.length;
    const failed = commands.find(command => !play.give(command));
    this.show(play, scenario, place, true);
    if (isSetup) this.viewer.last();
    // A recorded story has been checked, and a student's correct servers may well lack a part that it names.
    if (!this.isLive || !story.recording) this.checkHighlights(highlights);
    if (failed && !play.run.violation) {
      const command = Words.command(failed, play.run.presentation);
      this.report(`These servers depart from the scenario. This is not possible now: ${command}.`);
    }
    if (this.viewer.code?.openStep(first, { highlights, functionName }, wanted) === false) {
      this.report(`This step does not execute ${wanted}.`);
    }
    if (!isSetup) this.playback.present(first, { maxDuration: maxStepDuration, elapsed: flightTime });
  }

  /**
   * Reports the names that match nothing at the end of the step.
   * @param {string[]} names
   */
  checkHighlights(names) {
    if (!names.length) return;
    const { viewer, seen } = this;
    viewer.last();
    this.seen = seen;
    const missing = names.filter(name => !partsNamed(viewer.element, name).length);
    if (missing.length) this.report(`This step highlights something that is not shown: ${missing.join(", ")}.`);
  }

  /**
   * @param {Play} play
   * @param {Scenario | null} scenario
   * @param {number} step
   * @param {boolean} isScripted
   */
  show(play, scenario, step, isScripted) {
    const { viewer, narration } = this;
    viewer.quizNow?.end();
    [this.play, this.scenario, this.step, this.isScripted, this.seen] = [play, scenario, step, isScripted, 0];
    this.commanded = { first: 0, last: 0 };
    play.run.isScripted = isScripted;
    this.playback.supply = isScripted || !this.isLive ? null : () => this.computeEvent();
    viewer.element.classList.toggle("live", this.isLive);
    this.arrange(play, scenario?.steps ?? []);
    find(document, ".invitation").textContent = play.run.presentation.captions.invitation;
    narration.open(scenario?.steps ?? []);
    if (scenario) narration.show(step, isScripted ? "" : "You have taken over. Replay returns to the scenario.");
    if (scenario && this.presentation === "story") {
      const address = new URLSearchParams({ scenario: scenario.name, step: String(step + 1) });
      const { article } = this.catalog.content;
      /** @type {[string, string][]} */
      const back = article && !isEmbedded ? [[article.title, article.address]] : [];
      const isPlayable = !scenario.steps[0].story.isOnlyRecorded;
      narration.offer(isPlayable ? [...back, ["Open in the playground", `playground.html#${address}`]] : back);
    }
    this.sceneMenu.value = scenario ? `scenario=${encodeURIComponent(scenario.name)}` : `lesson=${play.lesson}`;
    this.branchMenu.replaceChildren(new Option("current branch", play.link),
      ...this.branches.map((link, place) => new Option(`branch ${place + 1}`, link)));
    [this.sizeMenu.hidden, this.sizeMenu.value] = [scenario !== null, String(play.run.servers.length)];
    viewer.open(play.run);
    this.toolbar.update();
  }

  /**
   * Adapts the display to the current scenario and step.
   * @param {Play} play
   * @param {Scenario["steps"]} steps Empty in free play.
   */
  arrange({ run, orders = [] }, steps) {
    const { viewer: { element, stage }, isScripted } = this;
    const step = isScripted ? steps[this.step] : undefined;
    const named = steps.flatMap(({ highlights }) => highlights);
    const isAboutPicture = run.presentation.shows("votes") || run.presentation.groups.length > 1
      || (named.length > 0 && named.every(isInPicture));
    element.classList.toggle("narrated", steps.length > 0 && !stage.isSimple);
    element.classList.toggle("scripted", isScripted);
    element.classList.toggle("about-picture", isAboutPicture);
    stage.highlights = step?.highlights ?? [];
    stage.allowsQuiz = !step || (!step.story.isOnlyRecorded && Question.suits(run) && Question.some(run).length > 0);
    run.setupEvents = step && steps[0].isSetup ? orders[steps[0].commands.length - 1]?.end ?? 0 : 0;
  }

  updateAddress() {
    const { play, scenario, viewer, isScripted } = this;
    if (!play || viewer.quizNow || this.presentation === "loop") return;
    const step = scenario ? { scenario: scenario.name, step: this.step + 1 } : {};
    const event = viewer.selected < play.run.events.length - 1 ? viewer.selected : undefined;
    writeAddress(isScripted ? { ...step, ...viewer.code?.addressFields } : { run: play.link, event, ...step });
  }

  // Moving on

  /** @param {number} offset The number of steps to move. Zero replays the current step. */
  move(offset) {
    this.enqueue(async () => {
      const { scenario, step } = this;
      if (!scenario?.steps[step + offset]) return;
      this.updateAddress();
      if (offset !== 0 || !this.isScripted) addHistoryEntry();
      this.report("");
      await this.openStep(scenario, step + offset);
    });
  }

  /** Plays the scenario over and over. With reduced motion, it starts paused. */
  loop() {
    this.playback.tail = 2 * flightTime;
    this.playback.ends = () => this.enqueue(async () => {
      if (!this.scenario) return;
      await this.openStep(this.scenario, (this.step + 1) % this.scenario.steps.length);
      if (prefersReducedMotion()) this.playback.play();
    });
  }

  /** @returns {boolean} Whether the live servers had another event to run. */
  computeEvent() {
    const { play, viewer } = this;
    if (!play || viewer.quizNow) return false;
    const count = play.run.events.length;
    play.give("step");
    viewer.extend();
    return play.run.events.length > count;
  }

  /**
   * Executes a command after the event that is shown. If the user has seen later events, this starts a branch.
   * @param {string} command
   * @param {boolean} keepsPlaying Whether playback continues after the command's events.
   */
  perform(command, keepsPlaying) {
    this.enqueue(async () => {
      const { play, viewer, playback } = this;
      if (!play || viewer.quizNow) return;
      // The previous command may not have appeared yet. Going back to the event on screen would undo it.
      const earliest = playback.time === null ? 0 : playback.isPlaying ? this.commanded.last : this.commanded.first;
      playback.pause();
      const [event, elapsed] = earliest > playback.event ? [earliest, 0] : [playback.event, playback.elapsed];
      addHistoryEntry();
      if (event < this.seen) this.keepBranch();
      if (event < play.run.events.length - 1) await play.goBack(event);
      const first = play.run.events.length;
      const isDone = play.give(command) > 0;
      this.report(isDone ? "" : play.run.violation
        ? "The run has ended with a violation. Go back to an earlier event to try something else."
        : `That is not possible now: ${Words.command(command, play.run.presentation)}.`);
      this.show(play, this.scenario, this.step, false);
      if (isDone) this.commanded = { first, last: play.run.events.length - 1 };
      playback.present(first, { isBounded: !keepsPlaying, elapsed: Math.min(elapsed, flightTime) });
      if (keepsPlaying && !playback.isPlaying) playback.play();
      this.updateAddress();
    });
  }

  keepBranch() {
    if (this.play && !this.branches.includes(this.play.link)) this.branches.push(this.play.link);
  }
}
