// An attempt at a challenge: the player's moves, and the run that they cause.

import { offeredMoves, waitingMessages } from "./moves.js";

/** @import { Challenge } from "../types.js" */

export class Attempt {
  /**
   * Starts new servers, and brings them to the challenge's starting state.
   * @param {WebAssembly.Module} module
   * @param {Challenge} challenge
   * @param {boolean} [isFaulty]
   * @returns {Promise<Attempt>}
   */
  static async start(module, challenge, isFaulty = true) {
    const play = new Play(new ChallengeServers(module, challenge.name, isFaulty), challenge);
    await play.begin(challenge.setup.map(order => ({ order, times: 1 })));
    if (play.skipped.length) throw new Error(`This challenge cannot start: “${play.skipped[0]}” is not possible.`);
    [play.run.isScripted, play.run.setupEvents] = [true, play.run.events.length];
    return new Attempt(challenge, play);
  }

  /**
   * @param {Challenge} challenge
   * @param {Play} play
   */
  constructor(challenge, play) {
    this.challenge = challenge;
    this.play = play;
    this.run = play.run;
    /** @type {string[]} The moves so far. */
    this.commands = [];
    /** The first event of the last move. */
    this.moveStart = 0;
  }

  get offered() { return offeredMoves(this.run, this.challenge.controls); }

  /** A trap also ends a run, but it has no category. */
  get isWon() { return this.run.violation?.category === "safety"; }

  /**
   * @param {string} text A playground command. It may name a message by its sender and receiver.
   * @returns {boolean} Whether the challenge allowed the move.
   */
  make(text) {
    const [verb, ...ends] = text.split(" ");
    const message = waitingMessages(this.run).find(({ by, to }) => `${by} ${to}` === ends.join(" "));
    const command = message ? `${verb} ${message.n}` : text;
    const isOffered = this.offered.some(move => move.isPossible && move.command === command);
    const first = this.run.events.length;
    if (!isOffered || !this.play.give(command)) return false;
    this.commands.push(command);
    this.moveStart = first;
    return true;
  }
}

/** Live servers with a challenge's flaw, or the same servers without it. */
class ChallengeServers extends Servers {
  /**
   * @param {WebAssembly.Module} module
   * @param {string} name
   * @param {boolean} isFaulty
   */
  constructor(module, name, isFaulty) {
    super();
    this.module = module;
    this.name = name;
    this.isFaulty = isFaulty;
  }

  /**
   * @param {string} seed
   * @param {number} count
   * @returns {Promise<string>} The first lines of the run.
   */
  async begin(seed, count) {
    const exports = await this.instantiate();
    const name = new TextEncoder().encode(this.name);
    const buffer = exports.order();
    new Uint8Array(exports.memory.buffer, buffer, 256).set(name);
    if (exports.begin_challenge(BigInt(seed), count, name.length, this.isFaulty)) return this.recorded();
    throw new Error(`The servers have no flaw named “${this.name}”.`);
  }
}
