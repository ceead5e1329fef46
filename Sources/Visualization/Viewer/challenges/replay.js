// Replays an attempt on the correct servers, up to the first event that they handle differently.

import { Attempt } from "./attempt.js";
import { describeMessage, describeOutcome, phrasesNotIn } from "./descriptions.js";

/**
 * @typedef {object} Replay
 * @property {Run} run The correct servers' run. It ends with the event that differs.
 * @property {string} moment The number of the move, and the event in words.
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
    for (const event of other.run.events.slice(first)) {
      const { number, by: server, lines: [{ is, message }] } = event;
      // No server handles a loss, and the finished run has merged consecutive ones into one event.
      if (is === "lose") continue;
      const outcomes = [describeOutcome(run, number + offset), describeOutcome(other.run, number)];
      const [faulty, correct] = outcomes.map((phrases, side) => phrasesNotIn(phrases, outcomes[1 - side]));
      if (!faulty && !correct) continue;
      const shortened = Object.assign(other.run.until(number + 1), { setupEvents: other.run.setupEvents });
      const cause = message
        ? `${server} receives ${message.by}’s ${describeMessage(message, other.run).name}`
        : new Words(other.run).event(event);
      const moment = `move ${place + 1}, when ${cause}`;
      return { run: shortened, moment, server, faulty: faulty || "does not", correct: correct || "does not" };
    }
  }
  throw new Error("The correct servers behave the same in this run.");
}
