// Highlights the parts of the display that a step of a scenario names. Each has its name in `data-part`.

/**
 * Returns the parts that a pattern names. In `*:2-4`, the star stands for any server, and the range for each index.
 * @param {Element} viewer
 * @param {string} pattern
 * @returns {Element[]}
 */
export function partsNamed(viewer, pattern) {
  const words = (/** @type {string} */ name) => name.split(/([:> ])/);
  const wanted = words(pattern);
  const fits = (/** @type {string} */ word, /** @type {number} */ place) => {
    const [first, last] = wanted[place].split("-").map(Number);
    return ["*", word].includes(wanted[place]) || (first <= Number(word) && Number(word) <= last);
  };
  return [...viewer.querySelectorAll("[data-part]")].filter(part => {
    const found = words(part.getAttribute("data-part") ?? "");
    return found.length === wanted.length && found.every(fits);
  });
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
