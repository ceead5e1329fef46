// Divides a function's text into lines of code and paragraphs of comments, and determines which of them ran.

/** @import { CodePath, SourceFunction, TextRange } from "../types.js" */

/** @typedef {{ text: string, isSkipped: boolean, isKeyword: boolean, isComment: boolean }} Piece */

/**
 * A line of code. `failed` means that a guard's `else` block starts on it and ran, and `blank` that it has no words.
 * @typedef {object} CodeLine
 * @property {number} number
 * @property {"ran" | "failed" | "skipped" | "blank"} state
 * @property {string} label What to say about a guard that failed.
 * @property {Piece[]} pieces
 * @property {string} comment The comment on the lines above it, as one paragraph.
 * @property {number} indentation
 */

/**
 * @param {SourceFunction} subject
 * @param {CodePath} path
 * @returns {CodeLine[]}
 */
export function codeLines(subject, path) {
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
      const label = guardLabel(subject, path, range);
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
function piecesOf({ text, keywords, comments }, { skipped }, [start, end]) {
  const inner = [...keywords, ...comments, ...skipped].flat().filter(offset => start < offset && offset < end);
  const offsets = [...new Set([start, ...inner, end])].sort((one, other) => one - other);
  return offsets.slice(0, -1).map((offset, place) => ({
    text: text.slice(offset, offsets[place + 1]),
    isSkipped: isInRanges(skipped, offset),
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
function guardLabel({ text, guardBlocks, comments }, { skipped }, range) {
  const block = guardBlocks.find(([start]) => isInRanges([range], start) && !isInRanges(skipped, start));
  if (!block) return "";
  let next = block[1];
  while (/[\s;]/.test(text[next] ?? "") || isInRanges(comments, next)) next += 1;
  // One event can reach a guard several times, in a loop or in separate calls.
  const hasPassed = text[next] !== "}" && !isInRanges(skipped, next);
  return hasPassed ? "guard ran several times: it both failed and passed" : "guard failed";
}

/**
 * @param {Piece[]} pieces
 * @returns {CodeLine["state"]}
 */
function stateOf(pieces) {
  // An `else` belongs to the statement around it, even if its branch is not taken.
  const code = pieces.filter(({ text, isComment }) => !isComment && text !== "else");
  if (code.some(({ text, isSkipped }) => !isSkipped && /[^\s{}()[\],]/.test(text))) return "ran";
  return code.some(({ isSkipped }) => isSkipped) ? "skipped" : "blank";
}
