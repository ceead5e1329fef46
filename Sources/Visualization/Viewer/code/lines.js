// Divides a function's text into lines of code and paragraphs of comments, and determines which of them ran.

/** @import { CodePath, SourceFunction, TextRange } from "../types.js" */

/**
 * @typedef {{ text: string, mark: "ran" | "skipped" | "unknown", isKeyword: boolean, isComment: boolean }} Piece
 */

/**
 * A line of code. `failed` means that it has a guard that explains a refusal, and `blank` that it has no words.
 * @typedef {object} CodeLine
 * @property {number} number
 * @property {Piece["mark"] | "failed" | "blank"} state
 * @property {string} label What to say about a guard that failed.
 * @property {Piece[]} pieces
 * @property {string} comment The comment on the lines above it, as one paragraph.
 * @property {number} indentation
 */

/**
 * @param {SourceFunction} subject
 * @param {CodePath} path
 * @param {boolean} isRefusal Whether the function refused something.
 * @returns {CodeLine[]}
 */
export function codeLines(subject, path, isRefusal) {
  const margin = subject.text.search(/\S/);
  /** @type {CodeLine[]} */
  const lines = [];
  let comment = "";
  let end = -1;
  for (const [offset, text] of subject.text.split("\n").entries()) {
    const indentation = text.length - text.trimStart().length;
    /** @type {TextRange} */
    const range = [end + 1 + indentation, end + 1 + text.length];
    end = range[1];
    const pieces = piecesOf(subject, path, range);
    if (pieces[0]?.isComment && pieces[0].text.startsWith("//")) {
      if (!/^\/\/ (end of )?hole \d/.test(pieces[0].text)) comment += pieces[0].text.replace(/^\/+\s*/, " ");
    } else if (pieces.length) {
      const label = isRefusal ? guardLabel(subject, path, range) : "";
      lines.push({
        number: subject.line + offset, state: label ? "failed" : stateOf(pieces), label, pieces,
        comment: comment.trim(), indentation: Math.max(0, indentation - margin),
      });
      comment = "";
    }
  }
  return lines;
}

/**
 * @param {TextRange[]} ranges
 * @param {number} offset
 * @returns {boolean}
 */
function isInRanges(ranges, offset) { return ranges.some(([start, end]) => start <= offset && offset < end); }

/**
 * Splits a range of the text wherever its style changes.
 * @param {SourceFunction} subject
 * @param {CodePath} path
 * @param {TextRange} range
 * @returns {Piece[]}
 */
function piecesOf({ text, keywords, comments }, { skipped, unknown }, [start, end]) {
  const inner = [keywords, comments, skipped, unknown].flat(2).filter(offset => start < offset && offset < end);
  const offsets = [...new Set([start, ...inner, end])].sort((one, other) => one - other);
  return offsets.slice(0, -1).map((offset, place) => ({
    text: text.slice(offset, offsets[place + 1]),
    mark: isInRanges(skipped, offset) ? "skipped" : isInRanges(unknown, offset) ? "unknown" : "ran",
    isKeyword: isInRanges(keywords, offset),
    isComment: isInRanges(comments, offset),
  }));
}

/**
 * @param {SourceFunction} subject
 * @param {CodePath} path
 * @param {TextRange} range
 * @returns {string} Empty unless the `else` block of a guard starts in the range, and ran.
 */
function guardLabel({ text, guardBlocks, comments }, { skipped, unknown }, range) {
  const hasRun = (/** @type {number} */ offset) => !isInRanges([...skipped, ...unknown], offset);
  const block = guardBlocks.find(([start]) => isInRanges([range], start) && hasRun(start));
  if (!block) return "";
  let next = block[1];
  while (/[\s;]/.test(text[next] ?? "") || isInRanges(comments, next)) next += 1;
  // One event can reach a guard several times, in a loop or in separate calls.
  const hasPassed = hasRun(next) && !/^(\}|case\b|default\b)/.test(text.slice(next));
  return hasPassed ? "guard failed for some values" : "guard failed";
}

/**
 * @param {Piece[]} pieces
 * @returns {CodeLine["state"]}
 */
function stateOf(pieces) {
  // An `else` belongs to the statement around it, even if its branch is not taken.
  const code = pieces.filter(({ text, isComment }) => !isComment && text !== "else");
  const words = code.filter(({ text }) => /[^\s{}()[\],]/.test(text));
  if (words.some(({ mark }) => mark === "ran")) return "ran";
  if (words.some(({ mark }) => mark === "unknown")) return "unknown";
  return code.some(({ mark }) => mark === "skipped") ? "skipped" : "blank";
}
