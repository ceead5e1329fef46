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
    <details class="manual"><summary>How to play</summary><ul>
      <li>Use the buttons below, or select a server or a message in the picture. Messages may arrive in any order.
      <li>A follower or candidate that times out starts an election. A leader must first step down, which it does when
        any message shows it a later term.
      <li>AppendEntries carries log entries that belong after <code>prevLogIndex</code>. A log cell shows its entry’s
        term and command, and is filled once its server knows that the entry is committed.
      <li>Some moves make a win impossible. Undo and Start over take them back.
      <li>The <a href="note-glossary.html">glossary</a> explains other terms, and
        <a href="note-challenges.html">the rules</a> say exactly what wins.
    </ul></details>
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
    <p class="near-miss" role="status"></p>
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
  const [href, label] = next ? [`#challenge=${next.name}`, next.title] : ["lesson-1.html", "Build Raft yourself"];
  find(panel, ".win").append(html("a", { href }, `Next: ${label}`));

  document.title = find(document, "h1").textContent = `Challenge: ${title}`;
  element.classList.add("challenge");
  element.prepend(panel);
  find(element, ".stage").before(html("h2", { class: "whose-run" }));
  find(element, ".stage").after(find(element, ".log-table"), find(element, ".request-table"));
  find(element, ".whose-run").after(find(element, ".controls"));
  return panel;
}
