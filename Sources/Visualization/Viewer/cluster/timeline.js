// When each event of a run appears in the animation.
//
// Simulated time does not suit an animation: a message takes a millisecond, an election timeout takes hundreds, and in
// a script everything happens at once. The timeline keeps the order of events, gives every message the same flight
// time, and shortens idle periods. Messages that were sent together therefore travel together.

/** @import { Message, RunEvent } from "../types.js" */

/** How long a message is in flight, unless the run holds it back. All animation times are in milliseconds. */
export const flightTime = 900;

/** The animation time for one simulated nanosecond, and the maximum for a period without events. */
const [idleScale, maxIdleTime] = [20 / 1e6, 3000];

/** The minimum time before an event, by type. Other events get enough time for the eye to follow them. */
const leadTimes = new Map([["receive", 15], ["lose", 15], ["start", 150], ["violation", 15], ["event", flightTime]]);
const defaultLeadTime = 600;
/** Votes that count arrive one by one, so that the viewer can follow the tally. */
const voteLeadTime = 400;

export class Timeline {
  /** @param {Run} run */
  constructor(run) {
    this.run = run;
    /** @type {number[]} The animation time of each event. */
    this.times = [];
    /** The longest election timeout so far, in simulated nanoseconds. A full timer ring stands for this duration. */
    this.longestTimeout = 1;
    this.extend();
  }

  /** The animation time of the last event. */
  get end() { return this.times.at(-1) ?? 0; }

  /**
   * Schedules the events that were added to the run.
   * @param {number} [earliest] The earliest animation time for them.
   */
  extend(earliest = 0) {
    for (let number = this.times.length; number < this.run.events.length; number += 1) {
      /** @type {RunEvent} */
      const event = this.run.events[number];
      this.times.push(Math.max(earliest, this.earliestTime(event)));
      for (const { is, timer, until = 0 } of event.lines) {
        if (is === "arm" && timer === "election") this.longestTimeout = Math.max(this.longestTimeout, until - event.at);
      }
    }
  }

  /**
   * Delays an event and all later ones.
   * @param {number} number
   * @param {number} earliest
   */
  postpone(number, earliest) {
    this.times.length = Math.min(number, this.times.length);
    this.extend(earliest);
  }

  /**
   * @param {RunEvent} event
   * @returns {number}
   */
  earliestTime({ number, at, lines }) {
    if (number === 0) return 0;
    const idle = this.run.isTimed ? Math.min(maxIdleTime, (at - this.run.events[number - 1].at) * idleScale) : 0;
    const isVote = lines[0].is === "receive" && lines.some(({ role }) => role === "candidate" || role === "leader");
    let time = this.end + Math.max(idle, isVote ? voteLeadTime : leadTimes.get(lines[0].is) ?? defaultLeadTime);
    for (const { is, n } of lines) {
      /** @type {Message | undefined} */
      const message = this.run.messages.get(n);
      if (!message || message.sentIn === number) continue;
      // A lost message gets halfway.
      time = Math.max(time, this.times[message.sentIn] + (is === "lose" ? flightTime / 2 : flightTime));
    }
    return time;
  }

  /**
   * Returns the number of the last event that has appeared by an animation time.
   * @param {number} time
   * @returns {number}
   */
  eventAt(time) {
    let [low, high] = [0, this.times.length - 1];
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if (this.times[middle] <= time) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  /**
   * Returns how far an animation time is on the way from an event to the next one, from 0 to 1.
   * @param {number} number
   * @param {number | null} time Null for a still picture of the event.
   * @returns {number}
   */
  progress(number, time) {
    const [start, end] = [this.times[number], this.times[number + 1]];
    return time === null || end === undefined ? 0 : clamped((time - start) / (end - start));
  }
}

/**
 * @param {number} fraction
 * @returns {number} The nearest value from 0 to 1.
 */
export function clamped(fraction) {
  return Math.max(0, Math.min(1, fraction));
}
