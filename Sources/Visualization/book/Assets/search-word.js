// Turns the words of a query into regular expressions that find their other forms and spellings in English text.

/** A word of a query. */
// eslint-disable-next-line no-unused-vars -- site-search.js uses the class.
class SearchWord {
  /** The words that say nothing about the topic of a question. */
  static #stopWords = new Set(`a about an and are as at be been between but by can cannot could did difference do does
    explain for from get happen happens has have how i if in into is it its many me mean means much must my need needs
    of on or raft should so than that the their then there these they this to use versus vs was we were what when where
    which who why will with work works would you your`.split(/\s+/));

  /** Words that stand for each other, and irregular forms. */
  static #equivalents = [
    ["server", "node", "peer", "member"], ["majority", "quorum"], ["crash", "die", "fail"],
    ["reply", "response"], ["previous", "earlier", "older"], ["delay", "late"], ["lose", "lost", "loss"],
    ["write", "wrote", "written"], ["send", "sent"], ["choose", "chosen"], ["index", "indices"],
    ["message", "rpc", "request"], ["read", "query"], ["persist", "save", "durable"], ["reorder", "outoforder"],
    ["down", "offline", "dead"], ["large", "big", "huge"],
  ];

  /** The endings of a word's forms. A word can have several derivations, and then one inflection. */
  static #inflection = "ie[sd]|ings?|e[sd]?|(?<!s)s|(?<![aeiou])y|(?<=.{4})ly";
  static #derivation = "(?<=.{5})at|ion|ment|ur|en[tc]|abl|abilit|i[sz]";

  /**
   * @param {string} text
   * @param {boolean} isUnfinished whether the word is still being typed, so that it also matches longer words
   */
  constructor(text, isUnfinished = false) {
    const letters = text.toLowerCase().replace(/[-_]/g, "");
    const stem = SearchWord.#stem(letters);
    const group = SearchWord.#equivalents.find(words => words.some(word => SearchWord.#stem(word) === stem)) ?? [];
    const prefix = isUnfinished ? `${SearchWord.#spell(letters, "-?")}[a-z]*` : "(?!)";
    // A word begins after a separator, or at a capital inside a name such as `matchIndex`.
    const start = /^\d/.test(letters) ? "(?<![A-Za-z\\d.])" : "(?:(?<![A-Za-z])|(?<=[a-z])(?=[A-Z]))";
    const forms = SearchWord.#forms(letters);
    const equivalents = group.map(SearchWord.#forms).join("|") || "(?!)";
    const end = /\d$/.test(letters) ? "(?!\\d)" : "(?![a-z])";
    this.pattern = new RegExp(`${start}(?:(${forms})|(${equivalents})|${prefix})${end}`, "g");
  }

  /**
   * Splits a query into words. Names such as `pre-vote`, `Log.swift` and `5.4.2` stay whole.
   * @param {string} query
   */
  static split(query) {
    // In the text, a machine is always a state machine. A learner means a server.
    const text = query.replace(/(?<!state[ -])\bmachine/gi, "server");
    return text.replace(/(?:n['’]t|['’][a-z]{1,2})\b/gi, "").match(/[\p{L}\d]+(?:[-_.][\p{L}\d]+)*/gu) ?? [];
  }

  /** @param {string} word */
  static isStopWord(word) { return SearchWord.#stopWords.has(word.toLowerCase()); }

  /**
   * Finds the word in a text. An equivalent, a completion or a part of a longer name counts for less.
   * @param {string} text
   * @returns {{start: number, end: number, weight: number}[]}
   */
  find(text) {
    const matches = [];
    for (let match; (match = this.pattern.exec(text));) {
      const [start, end] = [match.index, this.pattern.lastIndex];
      const isPart = /\w/.test(text.charAt(start - 1) + text.charAt(end));
      matches.push({ start, end, weight: (match[1] ? 1 : match[2] ? 0.7 : 0.4) * (isPart ? 0.5 : 1) });
    }
    return matches;
  }

  /** The total weight of the word's matches in a text. Those in parentheses count for less. @param {string} text */
  count(text) {
    const isAside = (/** @type {number} */ start) => text.lastIndexOf("(", start) > text.lastIndexOf(")", start);
    return this.find(text).reduce((sum, { start, weight }) => sum + weight * (isAside(start) ? 0.4 : 1), 0);
  }

  /** What the forms of a word share: "commit" for "committed", and "entr" for "entries". @param {string} word */
  static #stem(word) {
    return word.replace(new RegExp(`(?<=.{3})(?:${SearchWord.#inflection})$`), "")
      .replace(new RegExp(`(?<=.{4})(?:${SearchWord.#derivation})+$`), "").replace(/(?<=..)([^sl])\1$/, "$1");
  }

  /** The pattern for all forms of a word. @param {string} word */
  static #forms(word) {
    const stem = SearchWord.#stem(word);
    if (/\d$/.test(word) || word.length < 3) return SearchWord.#spell(word, /^\d/.test(word) ? "" : "[- ]?");
    // "Not" is no form of "note".
    const inflection = `(?:${SearchWord.#inflection})${word === `${stem}e` && stem.length < 5 ? "" : "?"}`;
    const forms = `${SearchWord.#spell(stem, "[-_ ]?")}${stem.at(-1)}?(?:${SearchWord.#derivation})*${inflection}`;
    // The word as typed comes first, because a name such as `lastApplied` can have capitals in its endings.
    return `${SearchWord.#spell(word, "[-_ ]?")}|${forms}`;
  }

  /**
   * The pattern for some letters in either case. The `i` flag would hide where the words of a name begin.
   * @param {string} letters
   * @param {string} gap the pattern for what may stand between two letters
   */
  static #spell(letters, gap) {
    return [...letters].map(letter => /[sz]/.test(letter) ? "[szSZ]" : `[${letter}${letter.toUpperCase()}]`).join(gap);
  }
}
