// The animated part of a viewer: the picture, the logs, the caption and the playback controls.

import { find, prefersReducedMotion } from "../dom.js";
import { requestTable } from "./calls.js";
import { captionOf } from "./caption.js";
import { highlight } from "./highlights.js";
import { Inspector } from "./inspector.js";
import { Legend } from "./legend.js";
import { logTables } from "./logs.js";
import { ClusterPicture } from "./picture.js";
import { Playback } from "./playback.js";

/** @import { RunEvent } from "../types.js" */

export class Stage {
  /**
   * @param {Run} run
   * @param {HTMLElement} element The viewer's element.
   * @param {(event: number) => void} shows Called when another event appears.
   * @param {() => void} rests Called when playback stops, or an event is selected.
   */
  constructor(run, element, shows, rests) {
    this.element = element;
    this.shows = shows;
    this.rests = rests;
    this.isSimple = document.body.classList.contains("simple");
    this.playback = new Playback(run, () => this.draw());
    this.inspector = new Inspector(find(element, ".cluster"), this.playback);
    this.legend = new Legend(element, this.isSimple);
    /** @type {string[]} The names of the parts to highlight. */
    this.highlights = [];
    /** Whether the page permits a quiz, provided that the run suits one. */
    this.allowsQuiz = true;
    /** @type {ClusterPicture | null} */
    this.picture = null;
    /** The event that is displayed, and the length of the run at that time. */
    this.displayed = "";
    /** @type {boolean | null} */
    this.wasPlaying = null;
    /** @type {HTMLSelectElement} */
    const speed = find(element, "[name=speed]");
    speed.addEventListener("change", () => { this.playback.speed = Number(speed.value); });
    this.playback.speed = Number(speed.value);
  }

  /** @param {Run} run */
  open(run) {
    this.inspector.close();
    this.playback.open(run);
    this.picture = null;
    this.legend.listed.clear();
  }

  /**
   * Shows a still picture of an event.
   * @param {number} event
   */
  select(event) {
    this.inspector.close();
    this.displayed = "";
    this.playback.timeline.extend();
    this.playback.seek(event);
  }

  /** Starts or pauses playback. */
  toggle() {
    this.inspector.close();
    if (this.playback.isPlaying) this.playback.pause();
    else this.playback.play();
  }

  /** @param {"cluster" | "sequence"} view */
  setView(view) {
    this.element.dataset.view = view;
    for (const name of ["cluster", "sequence"]) {
      find(this.element, `[name=${name}]`).setAttribute("aria-pressed", String(name === view));
    }
    this.updateLegend();
  }

  /** @param {boolean} isOn */
  setExpert(isOn) {
    this.element.classList.toggle("for-experts", isOn);
    find(this.element, "[name=expert]").setAttribute("aria-pressed", String(isOn));
    this.updateLegend();
  }

  updateLegend() { this.legend.update(this.playback.timeline.run.presentation, this.playback.isPlaying); }

  get isExpert() { return this.element.classList.contains("for-experts"); }

  draw() {
    const { timeline, event, time, isPlaying } = this.playback;
    const { run } = timeline;
    if (!this.picture || this.picture.clientCount !== run.clients.length) {
      const focused = /** @type {SVGElement | null} */ (this.element.querySelector(".cluster > svg :focus"));
      this.picture = new ClusterPicture(find(this.element, ".cluster > svg"), timeline, this.isSimple);
      if (focused) this.picture.nodes.get(focused.dataset.server ?? "S1")?.element.focus({ preventScroll: true });
      this.displayed = "";
    }
    const displayed = `${event} ${run.events.length}`;
    const isNew = this.displayed !== displayed;
    if (isNew) this.show(this.picture, run, event);
    this.displayed = displayed;
    this.picture.draw(prefersReducedMotion() ? null : time);
    if (isNew || !isPlaying) this.updateLegend();
    if (this.wasPlaying !== isPlaying) {
      this.element.classList.toggle("playing", isPlaying);
      find(this.element, "[name=play]").textContent = isPlaying ? "Pause" : "Play";
    }
    this.wasPlaying = isPlaying;
    if (!isPlaying) this.rests();
  }

  /**
   * @param {ClusterPicture} picture
   * @param {Run} run
   * @param {number} number
   */
  show(picture, run, number) {
    const moment = { run, event: number, state: run.worldAfter(number) };
    picture.show(moment);
    find(this.element, ".log-table").replaceChildren(...logTables(moment, this.isSimple));
    find(this.element, ".request-table").replaceChildren(...requestTable(moment));
    highlight(this.element, this.element.classList.contains("quizzing") ? [] : this.highlights);
    find(this.element, "[name=quiz]").hidden = !this.allowsQuiz || !Question.suits(run);
    find(this.element, ".caption").textContent = captionOf(moment);
    /** @type {RunEvent | undefined} */
    const event = run.events[number];
    find(this.element, ".clock").textContent =
      !event ? "" : run.showsSteps ? `event ${run.label(event)}` : `${Math.round(event.at / 1e6)} ms`;
    this.shows(number);
  }
}
