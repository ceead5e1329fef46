// The scenarios and the live servers that a page contains.

import { html } from "../dom.js";
import { RecordedServers, Story } from "./story.js";

/** @import { Content, Settings } from "../types.js" */
/** @import { Step } from "./story.js" */

/** @typedef {{ name: string, steps: Step[] }} Scenario */

export class Catalog {
  /** @param {Content} content */
  constructor(content) {
    this.content = content;
    this.stories = content.stories.map(file => new Story(file));
    const isTour = content.presentation === "tour";
    /** @type {Scenario[]} */
    this.scenarios = isTour ? [{ name: "tour", steps: this.stories.flatMap(story => story.steps) }] : this.stories;
    /** @type {Promise<Servers> | null} */
    this.servers = null;
  }

  /**
   * @param {number} lesson
   * @returns {boolean}
   */
  isLive(lesson) { return this.content.liveLessons.includes(lesson); }

  /**
   * The settings for free play. The default lesson is 2, the first one that accepts commands.
   * @param {number} [lesson]
   * @returns {Settings}
   */
  freePlay(lesson = this.isLive(2) ? 2 : this.content.liveLessons[0]) {
    return { lesson, count: this.content.count, seed: this.content.seed };
  }

  /**
   * Starts a run, on live servers if possible and otherwise from the story's recording.
   * @param {Settings} settings
   * @param {{ order: string, times: number }[]} commands
   * @param {Story} [story]
   * @returns {Promise<Play>}
   */
  async start(settings, commands, story) {
    let servers;
    if (this.isLive(settings.lesson) && !story?.isOnlyRecorded) {
      servers = await (this.servers ??= Servers.load(this.content.module));
    } else if (story?.recording) {
      servers = new RecordedServers(story.recording);
    } else {
      throw new Error(story
        ? "This story has no up-to-date recording. Run `swift run lab play` to see it on live servers."
        : `This link needs live servers for lesson ${settings.lesson}, which this page does not have.`);
    }
    const play = new Play(servers, settings);
    await play.begin(commands);
    return play;
  }

  /**
   * Returns the lesson that a story is about if the page has it, and otherwise the one whose servers it runs on.
   * @param {Story} story
   * @returns {number}
   */
  lessonOf({ topic, settings }) {
    return this.content.lessons.some(({ number }) => number === topic) ? topic : settings.lesson;
  }

  /** @returns {HTMLElement[]} The groups of the menu. An option's value is the address of what it opens. */
  menu() {
    return this.content.lessons.map(({ number, title }) => html("optgroup", { label: `Lesson ${number}: ${title}` },
      ...(this.isLive(number) ? [new Option(`Free play: lesson ${number}`, `lesson=${number}`)] : []),
      ...this.stories.filter(story => this.lessonOf(story) === number)
        .map(story => new Option(story.title, `scenario=${encodeURIComponent(story.name)}`))));
  }
}
