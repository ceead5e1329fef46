// The animation's clock.

import { prefersReducedMotion } from "../dom.js";
import { flightTime, Timeline } from "./timeline.js";

/** The most time that one frame may cover, so that the animation does not skip ahead after the tab was hidden. */
const maxFrameTime = 100;

/** The most events that one frame may request from live servers. */
const maxEventsPerFrame = 64;

export class Playback {
  /**
   * @param {Run} run
   * @param {() => void} draw Called whenever `event`, `time` or `isPlaying` may have changed.
   */
  constructor(run, draw) {
    this.draw = draw;
    this.timeline = new Timeline(run);
    /** The last event that has appeared. */
    this.event = 0;
    /** @type {number | null} The animation time, or null for a still picture of `event`. */
    this.time = null;
    this.isPlaying = false;
    /** The speed that the user chose, and a factor that shortens a long step of a scenario. */
    this.speed = 1;
    this.speedup = 1;
    /** Where a replay starts. */
    this.replayTime = 0;
    /** How long the animation continues after the last event. */
    this.tail = flightTime;
    /** @type {(() => boolean) | null} Adds an event to a live run. Returns false if nothing more happens. */
    this.supply = null;
    /** Whether playback ends at the last known event, even if the run is live. */
    this.isBounded = false;
    /** Called when playback has reached the end. */
    this.ends = () => {};
    this.frame = 0;
  }

  /** @param {Run} run */
  open(run) {
    this.timeline = new Timeline(run);
    [this.event, this.time, this.speedup, this.replayTime] = [0, null, 1, 0];
  }

  /**
   * Stops, and shows a still picture of an event.
   * @param {number} event
   */
  seek(event) {
    [this.event, this.time] = [event, null];
    this.pause();
  }

  /**
   * Plays from an animation time. By default it resumes, or replays if the end has been reached.
   * @param {number} [time]
   * @param {boolean} [isBounded]
   */
  play(time = this.resumeTime(), isBounded = false) {
    cancelAnimationFrame(this.frame);
    [this.time, this.isPlaying, this.isBounded] = [time, true, isBounded];
    let last = performance.now();
    const tick = () => {
      const now = performance.now();
      this.frame = requestAnimationFrame(tick);
      this.advance(Math.min(now - last, maxFrameTime) * this.speed * this.speedup);
      last = now;
    };
    tick();
  }

  /**
   * Plays the events from `first` on. If the user prefers reduced motion, it shows the last event instead.
   * @param {number} first
   * @param {{ isBounded?: boolean, maxDuration?: number, elapsed?: number }} [options] `elapsed` is the animation time
   *   that has passed since the event before `first`.
   */
  present(first, { isBounded = false, maxDuration = Infinity, elapsed = flightTime } = {}) {
    const { timeline } = this;
    const start = first > 0 ? timeline.times[first - 1] + elapsed : 0;
    // A message needs half a flight to get from where it waits to its receiver, and a client's command a whole one.
    const isCommand = timeline.run.events[first]?.lines[0].is === "event";
    if (first > 0) timeline.postpone(first, start + (isCommand ? flightTime : flightTime / 2));
    this.replayTime = start;
    this.speedup = Math.max(1, (timeline.end - start) / maxDuration);
    if (prefersReducedMotion()) this.seek(Math.max(0, timeline.times.length - 1));
    else this.play(start, isBounded);
  }

  pause() {
    cancelAnimationFrame(this.frame);
    this.isPlaying = false;
    this.draw();
  }

  /** The animation time since `event`. */
  get elapsed() { return this.time === null ? flightTime : this.time - this.timeline.times[this.event]; }

  /** Whether the end of the known events has been reached. */
  get isOver() {
    const { end, times } = this.timeline;
    return this.time === null ? this.event >= times.length - 1 : this.time >= end + this.tail;
  }

  /** @returns {number} */
  resumeTime() {
    if (this.isOver && !this.supply) return this.replayTime;
    return this.time ?? this.timeline.times[this.event] ?? 0;
  }

  /** @param {number} duration */
  advance(duration) {
    const { timeline } = this;
    const time = (this.time ?? 0) + duration;
    // A message starts its approach half a flight before it arrives, so the run must be known that far ahead.
    for (let count = 0; count < maxEventsPerFrame && timeline.end <= time + flightTime / 2; count += 1) {
      if (this.isBounded || !this.supply?.()) break;
      timeline.extend(time);
    }
    [this.time, this.event] = [time, timeline.eventAt(time)];
    if (time < timeline.end + this.tail) return this.draw();
    this.pause();
    this.ends();
  }
}
