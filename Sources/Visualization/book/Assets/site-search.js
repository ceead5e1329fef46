// Ranks the paragraphs and declarations of `SearchIndex.swift` for a query. The text is small enough to be scanned for
// each new word, so there is no inverted index to download or to build.

/**
 * @typedef {[suffix: string, text: string, title?: string, kind?: string]} SearchItem
 * @typedef {{id: string, title: string, isSpoiler: boolean, items: SearchItem[]}} SearchSection
 * @typedef {{address: string, title: string, weight: number, sections: SearchSection[]}} SearchPage
 *
 * @typedef {object} SearchEntry A paragraph or a declaration.
 * @property {string} address
 * @property {string} titleAddress the heading's address, if this is the first paragraph below it
 * @property {string} title
 * @property {string} context where the entry is
 * @property {string} text
 * @property {string} topic the page's title and summary, if the entry opens the page's section “The idea”
 * @property {number} weight
 * @property {SearchSection} section
 * @property {boolean} ownsTitle whether the title is the entry's own, rather than that of an earlier paragraph
 * @property {boolean} isDeclaration
 * @property {boolean} isSpoiler
 *
 * @typedef {{word: SearchWord, rarity: number, strengths: Map<SearchEntry, number>}} SearchMatches
 */

// eslint-disable-next-line no-unused-vars -- site-bar.js loads this script and uses the class.
class SiteSearch {
  static #maxWords = 12;
  /** The length of an excerpt, and of a typical paragraph, in characters. */
  static #length = 240;

  /** @type {SearchEntry[]} */
  #entries;
  /** The matches of each word so far, so that a keystroke costs only one word. @type {Map<string, SearchMatches>} */
  #cache = new Map();

  /** @param {SearchPage[]} pages */
  constructor(pages) {
    this.#entries = pages.flatMap(page => page.sections.flatMap(section => SiteSearch.#entriesOf(section, page)));
  }

  /** @param {SearchSection} section @param {SearchPage} page @returns {SearchEntry[]} */
  static #entriesOf(section, page) {
    const address = (/** @type {string} */ id) => id ? `${page.address}#${id}` : page.address;
    // A heading without text can still be found.
    const items = section.items.length > 0 ? section.items : [["", ""]];
    const idea = page.sections.find(({ id }) => id === "the-idea");
    return items.map(([suffix, text, title, kind], place) => {
      const path = [page.title, section.title, title].filter(part => part);
      // A table row, an exercise's question and the preface to a lesson's idea explain less than other text.
      const isMinor = text.includes(" · ") || text.endsWith("?") || idea !== undefined && section.id === "";
      const isOpening = place === 0 && section === (idea ?? page.sections[0]);
      const weight = page.weight * (kind || section.isSpoiler ? 0.5 : isMinor ? 0.7 : isOpening ? 1.2 : 1);
      return {
        address: address(section.id + suffix),
        titleAddress: address(place === 0 && !title ? section.id : section.id + suffix),
        title: path.pop() ?? "",
        context: kind ? `${kind} in ${section.title}, ${page.title}` : path.join(" › "),
        topic: isOpening && idea ? `${page.title} ${page.sections[0].items[0]?.[1] ?? ""}` : "",
        text, section, weight, ownsTitle: place === 0 || title !== undefined,
        isDeclaration: kind !== undefined, isSpoiler: section.isSpoiler,
      };
    });
  }

  /**
   * Returns the results, best first, with the words to highlight, and whether any result has all of the query's words.
   * @param {string} query
   */
  find(query) {
    const { words, compounds } = this.#parse(query);
    const total = words.reduce((sum, { rarity }) => sum + rarity, 0);
    const candidates = new Set([...words, ...compounds].flatMap(({ strengths }) => [...strengths.keys()]));
    const pageName = `${query.trim().toLowerCase()}:`;
    const rated = [...candidates].map(entry => {
      let [score, found] = [0, 0];
      for (const word of words) {
        const compound = compounds.find(({ parts, strengths }) => parts.includes(word) && strengths.has(entry));
        // A word counts for more as part of the phrase that was typed.
        const strength = (word.strengths.get(entry) ?? 0) + (compound?.strengths.get(entry) ?? 0) * 0.6;
        score += word.rarity * strength;
        if (strength > 0) found += word.rarity;
      }
      // A query such as "lesson 3" names a page.
      if (!entry.context && entry.ownsTitle && `${entry.title}:`.toLowerCase().startsWith(pageName)) score *= 2;
      return { entry, coverage: found / total, score: score * (found / total) * entry.weight };
    });
    const coverage = Math.max(0, ...rated.map(result => result.coverage));
    const entries = SiteSearch.#order(rated.filter(result => result.coverage > coverage / 2));
    return {
      entries: this.#promoteDeclaration(query, entries),
      words: [...compounds, ...words].map(({ word }) => word),
      isComplete: coverage === 1,
    };
  }

  /** Looks up the words of a query, and each pair of neighbors as one word. @param {string} query */
  #parse(query) {
    const typed = SearchWord.split(query).slice(0, SiteSearch.#maxWords);
    const isTyping = /[\p{L}\d]$/u.test(query);
    /** @type {(text: string, isLast: boolean) => SearchMatches} */
    const lookUp = (text, isLast) => this.#matches(text, isLast && isTyping);
    // A name that occurs nowhere falls back on its parts.
    const texts = typed.flatMap((text, place) =>
      lookUp(text, place === typed.length - 1).strengths.size > 0 ? [text] : text.split(/[-_.]|(?<=[a-z])(?=[A-Z])/));
    const hasTopic = !texts.every(SearchWord.isStopWord);
    const all = texts.map((text, place) => {
      const isLast = place === texts.length - 1;
      return SearchWord.isStopWord(text) && (hasTopic || !isLast) ? null : lookUp(text, isLast);
    });
    const compounds = texts.slice(1).flatMap((text, place) => {
      const parts = all.slice(place, place + 2);
      return parts.includes(null) ? [] : [{ ...lookUp(texts[place] + text, place === texts.length - 2), parts }];
    });
    return { words: all.filter(word => word !== null), compounds };
  }

  /**
   * Rates how strongly each entry is about a word, by BM25 with extra weight for titles.
   * @param {string} text
   * @param {boolean} isUnfinished
   * @returns {SearchMatches}
   */
  #matches(text, isUnfinished) {
    const word = new SearchWord(text, isUnfinished);
    const known = this.#cache.get(word.pattern.source);
    if (known) return known;
    const strengths = new Map();
    // Neighboring entries share their context.
    let [context, inContext] = ["", 0];
    for (const entry of this.#entries) {
      if (entry.context !== context) [context, inContext] = [entry.context, word.count(entry.context)];
      const inText = word.count(entry.text) / (0.6 + 0.4 * entry.text.length / SiteSearch.#length);
      const inTitle = word.find(entry.title);
      const inTopic = Math.min(1, word.count(entry.topic));
      const frequency = inText + (inTitle.length > 0 ? 0.5 : 0) + inContext * 0.3 + inTopic;
      if (frequency === 0) continue;
      // The more of a title the word covers, the more likely it is the topic. A long title has many topics.
      const [first] = entry.ownsTitle ? inTitle : [];
      const { length } = entry.title;
      const bonus = first ? first.weight * (Math.min(0.4, 24 / length) + 0.6 * (first.end - first.start) / length) : 0;
      strengths.set(entry, frequency / (frequency + 1.2) + Math.max(bonus, inTopic * 0.4));
    }
    const matches = { word, strengths, rarity: Math.log(1 + this.#entries.length / (strengths.size + 10)) };
    this.#cache.set(word.pattern.source, matches);
    return matches;
  }

  /**
   * Sorts by score, and holds back further results from the same section, so that the first ones differ.
   * @param {{entry: SearchEntry, score: number}[]} results
   */
  static #order(results) {
    const [sections, headings] = [new Set(), new Set()];
    for (const result of results.sort((one, other) => other.score - one.score)) {
      const { section, context, title } = result.entry;
      result.score *= headings.has(context + title) ? 0.5 : sections.has(section) ? 0.8 : 1;
      sections.add(section);
      headings.add(context + title);
    }
    return results.sort((one, other) => other.score - one.score).map(({ entry }) => entry);
  }

  /**
   * Moves up the declaration that a query such as `Log`, `Log.receive` or `Restarts/vote` names. The best explanation
   * with that title stays above it. Several do if it is a spoiler, or if the name is an ordinary word, which is more
   * likely a topic.
   * @param {string} query
   * @param {SearchEntry[]} entries
   */
  #promoteDeclaration(query, entries) {
    const [, file = "", name] = query.trim().match(/^(?:(\w+)[./])?(\w+)(?:\(.*)?$/) ?? [];
    if (!name) return entries;
    /** @param {SearchEntry} entry */
    const isNamed = ({ title }) => title.replace("[]", "").toLowerCase() === name.toLowerCase();
    const declarations = [...entries, ...this.#entries]
      .filter(entry => entry.isDeclaration && isNamed(entry) && entry.section.title.startsWith(file));
    const declaration = declarations.find(entry => entry.title === name) ?? declarations[0];
    if (!declaration) return entries;
    const others = entries.filter(entry => entry !== declaration);
    const isOrdinary = !/[A-Z]/.test(query) && !/.[A-Z]/.test(declaration.title);
    const isExplained = !file && others.length > 0 && !others[0].isDeclaration && isNamed(others[0]);
    const place = isOrdinary || isExplained && declaration.isSpoiler ? 4 : Number(isExplained);
    if (entries.slice(0, place).includes(declaration)) return entries;
    return [...others.slice(0, place), declaration, ...others.slice(place)];
  }

  /**
   * Returns the part of an entry's text that adds the most words to its title, starting at a sentence if possible.
   * @param {SearchEntry} entry
   * @param {SearchWord[]} words
   */
  static excerpt({ title, text }, words) {
    const length = SiteSearch.#length;
    if (text.length <= length) return text;
    const matches = words.filter(word => word.count(title) === 0).map(word => word.find(text));
    const count = (/** @type {number} */ start) =>
      matches.filter(found => found.some(match => match.start >= start && match.end <= start + length)).length;
    const sentences = [...text.matchAll(/(?<=[.?:] )/g)].map(match => match.index);
    const nearby = matches.flat().map(match => text.lastIndexOf(" ", match.start - 30) + 1);
    const start = [...sentences, ...nearby].reduce((best, start) => count(start) > count(best) ? start : best, 0);
    const rest = text.slice(start);
    const shown = rest.length > length ? `${rest.slice(0, length + 1).replace(/ \S*$/, "")} …` : rest;
    return start > 0 ? `… ${shown}` : shown;
  }
}
