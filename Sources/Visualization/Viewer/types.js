// The shapes of the data that `run.js` and `state.js` produce, and of the data that a page embeds.

/**
 * The fields of a message, event or effect. Only those that the viewer reads by name are listed.
 * @typedef {Record<string, unknown> & { command?: string, answer?: string, server?: string, target?: string,
 *   consistency?: string, newVoters?: string[], request?: number, term?: number, index?: number, matchIndex?: number,
 *   prevLogIndex?: number, entries?: number }} Fields
 */

/**
 * A line of a recording. `Notes/development/recording-format.md` lists the fields of each type.
 * @typedef {object} Line
 * @property {string} is
 * @property {string} [by]
 * @property {number} [n]
 * @property {string} [text]
 * @property {string} [role]
 * @property {string} [timer]
 * @property {number} [until]
 * @property {number} [index]
 * @property {number} [term]
 * @property {string} [to]
 * @property {string} [from] The sender of a message that a test injected.
 * @property {Message} [message] The message that arrives.
 * @property {[name: string, term: number]} [clientRole]
 * @property {[text: string, version: number]} [clientState]
 * @property {string} [kind]
 * @property {Fields} [fields]
 * @property {string} [name] What to call a message instead of its kind.
 * @property {string} [label]
 * @property {boolean} [refusal]
 * @property {Entry[]} [added]
 * @property {string[][]} [contents]
 * @property {string} [configuration]
 * @property {string[][]} [voters]
 * @property {string[]} [learners]
 */

/** @typedef {{ by: string, text: string, start: number, end: number, pending: boolean, conflict: boolean }} Bar */

/**
 * @typedef {{ event: number, property: string, category?: string, text: string, drawing?: string, calls?: Bar[] }}
 *   Violation
 */

/**
 * An event and its effects. `at` is the simulated time in nanoseconds.
 * @typedef {object} RunEvent
 * @property {number} number
 * @property {number} at
 * @property {string} [by]
 * @property {Line[]} lines
 * @property {number | null} cause
 * @property {number[]} [executed] Indices into the run's `source.paths`.
 */

/** @typedef {[start: number, end: number]} TextRange */

/**
 * A function's text and its parts. See `CodeListing.swift`.
 * @typedef {object} SourceFunction
 * @property {string} name
 * @property {string} path
 * @property {number} line
 * @property {string} [address]
 * @property {"lesson" | "earlierLesson" | "given"} origin
 * @property {string} summary
 * @property {string} text
 * @property {TextRange[]} keywords
 * @property {TextRange[]} comments
 * @property {TextRange[]} guardBlocks
 */

/**
 * An execution path through a function. The code outside both lists of ranges ran.
 * @typedef {{ function: number, skipped: TextRange[], unknown: TextRange[] }} CodePath
 */

/** @typedef {{ functions: SourceFunction[], paths: CodePath[], warning?: string }} Source */

/**
 * @typedef {object} Message
 * @property {number} n
 * @property {string} by
 * @property {string} to
 * @property {string} text
 * @property {string} kind
 * @property {string} [name]
 * @property {Fields} fields
 * @property {string} label
 * @property {boolean} refusal
 * @property {number} [term]
 * @property {[term: number, label: string]} [entries] What a client's request carries.
 * @property {number} sentIn The number of the event that sent it.
 * @property {number[]} arrivals The events that received it.
 * @property {number} copies How many of the arrivals were duplicates.
 * @property {string | null} loss How it was lost, if it was.
 * @property {number} [lostIn] The event in which it was lost.
 */

/** @typedef {[term: number, content: string, label?: string, kind?: string, command?: string]} Entry */

/**
 * What a lesson draws for a server: see `Presentation.Mark`.
 * @typedef {["field", label: string, text: string] | ["countdown", label: string, until: number] | Span | Cells} Mark
 */

/** @typedef {[text: string, note: string, style: string, color: number]} Cell */

/** @typedef {["cells", label: string, ...cells: Cell[]]} Cells */

/** @typedef {["span", label: string, text: string, first: number, last: number]} Span */

/**
 * How much of a server's log has been written and synced, and what its last restart did not find.
 * @typedef {object} Disk
 * @property {number} written
 * @property {number} synced
 * @property {string} ballot The term and the vote that were written last.
 * @property {string} syncedBallot
 * @property {Entry[]} lost The entries that followed the end of the recovered log.
 */

/**
 * @typedef {object} PresentationRecord
 * @property {string[][]} [groups] Each group's name, followed by its servers.
 * @property {string[][]} [legend]
 * @property {string[][]} [captions]
 * @property {string[][]} [actions]
 * @property {string[][]} [expertActions]
 * @property {string[][]} [commands]
 * @property {string[]} [subjects]
 * @property {string[][]} [messages]
 * @property {string[]} [setup]
 * @property {number} [clients]
 * @property {[position: number, title: string]} [focusedCell]
 * @property {boolean} [hasPeerLinks]
 * @property {boolean} [hasTimers]
 * @property {boolean} [persistsCommitIndex]
 */

/**
 * @typedef {object} Server
 * @property {string} name
 * @property {boolean} isUp
 * @property {string} role "follower", "candidate", "leader" or "down".
 * @property {number} term
 * @property {string | null} vote
 * @property {string | null} leader
 * @property {string[]} votes
 * @property {number} commit
 * @property {number} commitAtCrash
 * @property {number} applied
 * @property {[index: number, term: number]} base The last entry in the snapshot.
 * @property {Entry[]} entries The entries after the snapshot.
 * @property {number} lastIndex
 * @property {(index: number) => Entry | undefined} entry
 * @property {(index: number) => number | undefined} termAt
 * @property {() => Server} copy
 * @property {(line: Line) => void} change
 * @property {[name: string, matchIndex: number, nextIndex: number][]} followers
 * @property {string[][]} [voters] The groups of voters in its configuration, if it has one.
 * @property {string[]} [learners]
 * @property {boolean} sticky
 * @property {string} ballot The term and the vote.
 * @property {Disk} disk
 * @property {{ firstMessage: number, supporters: string[] } | null} preVote The round of PreVotes in progress.
 * @property {[index: number, bytes: number] | null} incoming The snapshot that it is receiving.
 * @property {boolean} willCrash
 * @property {Mark[]} marks
 * @property {[label: string, text: string][]} [details] The state that the lesson supplies.
 * @property {Record<string, number>} timers The simulated time at which each armed timer expires.
 */

/**
 * @typedef {object} ClusterState
 * @property {Map<string, Server>} servers
 * @property {[from: string, to: string][]} cut
 * @property {[client: string, server: string][]} clientsCut
 */

/**
 * A run and its servers after one event.
 * @typedef {{ run: Run, event: number, state: ClusterState }} Moment
 */

/** @typedef {{ x: number, y: number }} Point */

/**
 * What determines a run, apart from its commands.
 * @typedef {{ lesson: number, count: number, seed: string }} Settings
 */

/**
 * The content of a page with stories and live servers. See `Playgrounds.swift`.
 * @typedef {object} Content
 * @property {"playground" | "story" | "tour" | "loop"} presentation
 * @property {{ path: string, text: string, topic: number, recording?: string }[]} stories
 * @property {{ number: number, title: string }[]} lessons
 * @property {string} [module] The WebAssembly module in Base64.
 * @property {number[]} liveLessons
 * @property {number} count
 * @property {string} seed
 * @property {Challenge[]} challenges
 * @property {{ title: string, address: string }} [article] The page that discusses the story.
 */

/**
 * The JSON of `Playgrounds.Challenge`.
 * @typedef {Settings & { name: string, title: string, controls: string[], setup: string[], solution: string[],
 *   sections: Record<string, string> }} Challenge
 */

export {};
