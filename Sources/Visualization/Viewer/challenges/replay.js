// Replays an attempt on the correct servers, up to the first event that they handle differently.

import { Attempt } from "./attempt.js";
import { describeOutcome } from "./descriptions.js";

/**
 * @typedef {object} Replay
 * @property {Run} run The correct servers' run. It ends with the event that differs.
 * @property {number} move The number of the move that caused the event, from 1.
 * @property {string} server
 * @property {string} faulty What only the faulty server did.
 * @property {string} correct What only the correct server did.
 */

/**
 * @param {WebAssembly.Module} module
 * @param {Attempt} attempt
 * @returns {Promise<Replay>}
 */
export async function replayCorrectly(module, { challenge, run, commands }) {
  const other = await Attempt.start(module, challenge, false);
  // A flaw may have added events to the setup.
  const offset = run.setupEvents - other.run.setupEvents;
  for (const [place, command] of commands.entries()) {
    const first = other.run.events.length;
    other.make(command);
    for (const { number, by: server } of other.run.events.slice(first)) {
      const outcomes = [describeOutcome(run, number + offset), describeOutcome(other.run, number)];
      const [faulty, correct] = outcomes.map((phrases, side) =>
        new Intl.ListFormat("en").format(phrases.filter(phrase => !outcomes[1 - side].includes(phrase))));
      if (!faulty && !correct) continue;
      const shortened = Object.assign(other.run.until(number + 1), { setupEvents: other.run.setupEvents });
      return { run: shortened, move: place + 1, server, faulty: faulty || "does not", correct: correct || "does not" };
    }
  }
  throw new Error("The correct servers behave the same in this run.");
}
