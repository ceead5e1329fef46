// A story from `Notes/stories`, divided into steps. A step is a code block and the prose before it.

import { fitOf } from "../code/focus.js";

/** @import { Content, Settings } from "../types.js" */

/**
 * @typedef {object} Step
 * @property {Story} story
 * @property {string} heading The last `##` heading so far, or the story's title.
 * @property {string[]} paragraphs
 * @property {string[]} before The commands that lead to the state in which the step starts.
 * @property {string[]} commands
 * @property {string[]} highlights The names of the parts that the prose is about.
 * @property {string} functionName The first name such as `Log.store` in the prose, if there is one.
 * @property {boolean} isSetup Whether the step shows only the state that its commands lead to.
 */

export class Story {
  /** @param {Content["stories"][0]} file */
  constructor({ path, text, topic, recording }) {
    this.topic = topic;
    this.name = path.replace(/^.*\/|\.md$/g, "");
    this.title = text.slice(2, text.indexOf("\n")).trim();
    const [line = "", lesson, count, seed] = text.match(/Lesson (\d+), (\d+) servers?, seed (\d+).*/) ?? [];
    /** @type {Settings} */
    this.settings = { lesson: Number(lesson), count: Number(count), seed };
    /** Whether the story was recorded with other servers than the lesson's, and so cannot run live. */
    this.isOnlyRecorded = line.includes("Recorded with");
    /** @type {Step[]} */
    this.steps = [];
    /** @type {Map<string, string> | null} The recorded lines of each command, keyed by the commands so far. */
    this.recording = null;
    this.parse(text.slice(text.indexOf("\n")), line);
    if (recording) this.index(recording);
  }

  /**
   * @param {string} text
   * @param {string} settingsLine
   */
  parse(text, settingsLine) {
    /** @type {string[][]} The commands that lead to the start of the story, and to the end of each block. */
    const paths = [[]];
    /** @type {string[]} */
    let paragraphs = [];
    /** @type {string[]} */
    let comments = [];
    let heading = this.title;
    const addStep = (/** @type {string[]} */ commands) => {
      const before = paths[paths.length - 1];
      const highlights = comments.flatMap(comment => comment.match(/^highlight:(.*)/)?.[1].split(",") ?? [])
        .map(name => name.trim()).filter(Boolean);
      const isSetup = comments.includes("setup");
      const functionName = paragraphs.join(" ").match(/`([A-Z]\w*\.\w+)`/)?.[1] ?? "";
      this.steps.push({ story: this, heading, paragraphs, before, commands, highlights, functionName, isSetup });
      paths.push([...before, ...commands]);
      [paragraphs, comments] = [[], []];
    };
    text.split(/^```.*$/m).forEach((part, place) => {
      if (place % 2 === 1) {
        const commands = part.split("\n").filter(line => line.startsWith(">")).map(line => line.slice(1).trim());
        const isRewind = commands[0] === "rewind" && paths.length > 1;
        if (isRewind) paths.pop();
        if (commands.length) addStep(commands.slice(isRewind ? 1 : 0));
        return;
      }
      const prose = part.replace(/^ *<!--(.*?)-->/gms, (_, comment) => {
        comments.push(comment.trim().replace(/\s+/g, " "));
        return "";
      });
      for (const paragraph of prose.split(/\n\s*\n/).map(lines => lines.trim())) {
        if (paragraph.startsWith("## ")) heading = paragraph.slice(3);
        else if (paragraph && !paragraph.includes(settingsLine.trim())) paragraphs.push(paragraph.replace(/\s+/g, " "));
      }
    });
    if (paragraphs.length || !this.steps.length) addStep([]);
  }

  /** @param {string} recording The recorded lines, with each command before the lines that it caused. */
  index(recording) {
    const [header, ...chunks] = recording.replace(/^(#.*|> rewind)\n/gm, "").split(/^> .*\n/m);
    const paths = this.steps.flatMap(({ before, commands }) =>
      commands.map((_, place) => [...before, ...commands.slice(0, place + 1)].join(";")));
    this.recording = new Map([["", header]]);
    paths.forEach((path, place) => this.recording?.set(path, chunks[place]));
  }

  /**
   * Returns the step that best shows a function, or -1 if none executes it. A step that sets the scene comes last.
   * @param {string} wanted The function's name or location.
   * @returns {number}
   */
  stepExecuting(wanted) {
    const ranks = this.steps.map(step => {
      const run = new Run(this.recording?.get(""));
      const commands = [...step.before, ...step.commands];
      let first = 0;
      for (const place of commands.keys()) {
        run.add(this.recording?.get(commands.slice(0, place + 1).join(";")) ?? "");
        if (place < step.before.length) first = run.events.length;
      }
      const fit = fitOf(run, first, step, wanted);
      return step.isSetup ? Math.sign(fit) : fit;
    });
    return Math.max(...ranks) > 0 ? ranks.indexOf(Math.max(...ranks)) : -1;
  }

  /**
   * Returns the first step that a run with these commands has reached, or -1 if the run does not follow the story.
   * @param {Settings} settings
   * @param {string[]} given
   * @returns {number}
   */
  stepOf({ lesson, count, seed }, given) {
    if (!given.length || lesson !== this.settings.lesson || count !== this.settings.count) return -1;
    return seed !== this.settings.seed ? -1 : this.steps.findIndex(({ before, commands }) => {
      const path = [...before, ...commands];
      return given.every((command, place) => command === path[place]);
    });
  }
}

/** Stands in for the live `Servers` by returning the lines that a story's commands caused when it was recorded. */
export class RecordedServers {
  /** @param {Map<string, string>} recording */
  constructor(recording) {
    this.recording = recording;
    this.path = "";
  }

  /** @returns {Promise<string>} */
  async begin() {
    this.path = "";
    return this.recording.get("") ?? "";
  }

  /**
   * @param {string} command
   * @param {number} times
   * @returns {[done: number, lines: string, ending: null]}
   */
  obey(command, times) {
    let [done, lines] = [0, ""];
    for (; done < times; done += 1) {
      const path = this.path ? `${this.path};${command}` : command;
      if (!this.recording.has(path)) break;
      this.path = path;
      lines += this.recording.get(path);
    }
    return [done, lines, null];
  }
}
