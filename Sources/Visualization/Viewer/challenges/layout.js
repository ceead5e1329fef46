// The parts of a challenge's page that do not change from move to move.

import { find, html } from "../dom.js";
import { describeMove } from "./descriptions.js";

/** @import { Challenge } from "../types.js" */
/** @import { Attempt } from "./attempt.js" */

/**
 * Puts the logs below a viewer's picture, and the challenge beside it.
 * @param {HTMLElement} element The viewer's element.
 * @param {Attempt} solution
 * @param {Challenge} [next]
 * @returns {HTMLElement} The challenge's panel.
 */
export function challengeLayout(element, { challenge: { title, sections }, commands, run }, next) {
  const panel = html("div", { class: "challenge-panel" });
  // The sections are HTML that the site generated. Nothing here comes from the address.
  panel.innerHTML = `
    <dl class="brief">${["Flaw", "Start", "Goal"].map(name => `<dt>${name}<dd>${sections[name]}`).join("")}</dl>
    <details class="hints"><summary>Hint 1</summary>${sections["Hint 1"]}
      <details><summary>Hint 2</summary>${sections["Hint 2"]}
        <details><summary>Solution</summary>${sections.Solution}<ol class="solution-moves"></ol>
          <button data-action="solution">Load it, to step through with Redo</button>
        </details>
      </details>
    </details>
    <div class="undo-bar">
      <button data-action="undo">Undo</button><button data-action="redo">Redo</button>
      <button data-action="restart">Start over</button><span class="progress" role="status"></span>
    </div>
    <p class="notice" role="status"></p>
    <div class="board"></div>
    <section class="win" hidden>
      <h2 tabindex="-1"></h2><p class="harm"></p>
      <p class="difference"></p><ul><li class="faulty"><li class="correct"></ul>
      <button data-action="replay"></button>
      ${sections.Explanation}
      <label>Link to this solution <input type="text" readonly></label>
    </section>
    <details><summary>Moves so far</summary><ol class="own-moves"></ol></details>`;
  find(panel, ".solution-moves").append(...commands.map(command => html("li", {}, describeMove(command, run))));
  /** @type {HTMLInputElement} */
  const link = find(panel, ".win input");
  link.addEventListener("focus", () => link.select());
  if (next) find(panel, ".win").append(html("a", { href: `#challenge=${next.name}` }, `Next: ${next.title}`));

  document.title = find(document, "h1").textContent = `Challenge: ${title}`;
  element.classList.add("challenge");
  element.prepend(panel);
  find(element, ".stage").before(html("h2", { class: "whose-run" }));
  find(element, ".stage").after(find(element, ".log-table"), find(element, ".request-table"));
  return panel;
}
