// Highlights the parts of the display that a step of a scenario names. Each has its name in `data-part`.

/**
 * Returns whether a pattern names a part. In `*:2-4`, the star stands for any server, and the range for each index.
 * @param {string} pattern
 * @param {string} part
 * @returns {boolean}
 */
export function isPartNamed(pattern, part) {
  const [wanted, found] = [pattern, part].map(name => name.split(/([:> ])/));
  return found.length === wanted.length && found.every((word, place) => {
    const [first, last] = wanted[place].split("-").map(Number);
    return ["*", word].includes(wanted[place]) || (first <= Number(word) && Number(word) <= last);
  });
}

/**
 * @param {Element} viewer
 * @param {string} pattern
 * @returns {Element[]}
 */
export function partsNamed(viewer, pattern) {
  return [...viewer.querySelectorAll("[data-part]")]
    .filter(part => isPartNamed(pattern, part.getAttribute("data-part") ?? ""));
}

/**
 * @param {Element} viewer
 * @param {string[]} patterns
 */
export function highlight(viewer, patterns) {
  for (const part of viewer.querySelectorAll(".highlighted")) part.classList.remove("highlighted");
  for (const part of patterns.flatMap(pattern => partsNamed(viewer, pattern))) part.classList.add("highlighted");
}

/**
 * @param {string} pattern
 * @returns {boolean} Whether a pattern names a server, a client or a message, and not a part of a table.
 */
export function isInPicture(pattern) {
  return /^[SC*]\d*(>|$)/.test(pattern);
}
