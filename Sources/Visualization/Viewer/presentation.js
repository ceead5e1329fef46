// How to display a run. A recording supplies whatever differs from a single group of Raft servers.

/* exported Presentation */
class Presentation {
  constructor() {
    /** @type {string | null} What to call the servers if they have no Raft roles. */
    this.serverName = null;
    this.termName = "term";
    /** @type {{ name: string, servers: string[] }[]} The Raft groups, if there are several. */
    this.groups = [];
    /** @type {string[][]} Each symbol's name and text, if the legend is not Raft's. */
    this.legend = [];
    this.captions = {
      logs: "Each entry shows its term.",
      invitation: "Click the leader and crash it, or click a message and drop it.",
      uncommitted: "appended, not known to be committed",
      committed: "known here to be committed",
      replicated: "committed, but not known here",
      commitIndex: "commit",
      server: "",
    };
    /** What to draw in addition to the roles and the logs: see `Presentation.Subject`. */
    this.subjects = ["progress", "quorums"];
    /** @type {string[][]} The name, pattern and label of each of the lesson's own messages. */
    this.messageFormats = [];
    /** @type {string[]} The commands that free play executes before it starts the servers. */
    this.setup = [];
    /** @type {string[]} A playground's clients, whether or not they have appeared. */
    this.clients = [];
    /** @type {[position: number, title: string] | undefined} The one cell of each row that a scenario shows. */
    this.focusedCell = undefined;
    this.hasPeerLinks = true;
    this.hasTimers = true;
    this.persistsCommitIndex = false;
    /** @type {{ label: string, command: string, target: string, isExpert: boolean }[]} */
    this.actions = [];
    /** @type {Map<string, string>} The sentence for each of the lesson's commands, by its verb. */
    this.commands = new Map();
  }

  /**
   * Applies a `names` record. Older recordings have nothing else, so this also replaces Raft's words with neutral ones.
   * @param {{ server: string, term: string }} record
   */
  rename({ server, term }) {
    [this.serverName, this.termName] = [server, term];
    Object.assign(this.captions,
      { logs: `Each entry shows its ${term}.`, uncommitted: "not committed", replicated: "", committed: "committed" });
    this.legend = [
      ["message", "message"], ["reply", "reply (hollow)"], ["refusal", "refusal"], ["uncommitted", "not committed"],
      ["committed", "committed"], ["lostMessage", "lost message"],
    ];
  }

  /**
   * Applies a `presentation` record.
   * @param {import("./types.js").PresentationRecord} record
   */
  add({ groups, legend, captions = [], actions = [], expertActions = [], commands = [], ...traits }) {
    if (groups) this.groups = groups.map(([name, ...servers]) => ({ name, servers }));
    if (legend?.length) this.legend = legend;
    Object.assign(this.captions, Object.fromEntries(captions));
    this.hasPeerLinks = traits.hasPeerLinks ?? this.hasPeerLinks;
    this.hasTimers = traits.hasTimers ?? this.hasTimers;
    this.persistsCommitIndex = traits.persistsCommitIndex ?? this.persistsCommitIndex;
    this.subjects = traits.subjects ?? this.subjects;
    this.messageFormats = traits.messages ?? this.messageFormats;
    this.setup = traits.setup ?? this.setup;
    this.focusedCell = traits.focusedCell ?? this.focusedCell;
    if (traits.clients) this.clients = Array.from({ length: traits.clients }, (_, place) => `C${place + 1}`);
    for (const action of [...actions, ...expertActions]) {
      const [label, command, target = "running"] = action;
      this.actions.push({ label, command, target, isExpert: expertActions.includes(action) });
    }
    for (const [verb, sentence] of commands) this.commands.set(verb, sentence);
  }

  /**
   * @param {"votes" | "progress" | "disks" | "quorums" | "reads"} subject
   * @returns {boolean}
   */
  shows(subject) { return this.subjects.includes(subject); }

  /**
   * Returns the servers that share a log with one of them.
   * @param {string} name
   * @param {string[]} all
   * @returns {string[]}
   */
  peers(name, all) { return this.groups.find(group => group.servers.includes(name))?.servers ?? all; }

  /**
   * Replaces placeholders such as `{value}`.
   * @param {string} template
   * @param {Record<string, string>} values
   * @returns {string}
   */
  static filled(template, values) { return template.replace(/\{(\w+)\}/g, (whole, name) => values[name] ?? whole); }
}
