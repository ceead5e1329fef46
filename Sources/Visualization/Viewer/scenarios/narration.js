// The text beside the picture, and the buttons that move through a scenario.

import { find, html } from "../dom.js";

/** @import { Step } from "./story.js" */

export class Narration {
  /**
   * @param {HTMLElement} element
   * @param {(offset: number) => void} move Called with the number of steps to move, which is 0 for Replay.
   */
  constructor(element, move) {
    this.element = element;
    /** @type {Step[]} */
    this.steps = [];
    for (const [name, offset] of Object.entries({ back: -1, again: 0, goOn: 1 })) {
      find(element, `[name=${name}]`).addEventListener("click", () => {
        move(offset);
        // On a phone, the page's heading has to make room for the step's text, logs and picture.
        const steps = find(element, ".steps");
        const isSticky = getComputedStyle(steps).position === "sticky";
        if (isSticky && steps.getBoundingClientRect().top > 0) steps.scrollIntoView();
      });
    }
    this.place = 0;
    /** @type {HTMLInputElement} */
    this.track = find(element, "[name=step]");
    /** @type {HTMLSelectElement} */
    this.chapters = find(element, "[name=chapter]");
    for (const control of [this.track, this.chapters]) {
      control.addEventListener("change", () => move(Number(control.value) - this.place));
    }
  }

  /** @param {Step[]} steps Empty to hide the narration. */
  open(steps) {
    if (steps === this.steps) return;
    this.steps = steps;
    this.element.hidden = steps.length === 0;
    this.track.max = String(steps.length - 1);
    this.chapters.replaceChildren(...steps.flatMap(({ heading }, place) =>
      heading === steps[place - 1]?.heading ? [] : [new Option(heading, String(place))]));
    this.chapters.hidden = this.chapters.length < 2;
    // Invisible copies of all texts reserve room for the longest, so that nothing below moves between steps.
    find(this.element, ".reserved").replaceChildren(...steps.map(step => html("div", {}, ...stepText(step))));
  }

  /**
   * @param {number} place
   * @param {string} [remark] Replaces the step's text.
   */
  show(place, remark) {
    const { element, steps } = this;
    const step = steps[place];
    const isLast = place === steps.length - 1;
    find(element, ".text").replaceChildren(...stepText(remark ? { ...step, paragraphs: [remark] } : step));
    find(element, ".count").textContent = `Step ${place + 1} of ${steps.length}`;
    [this.place, this.track.value] = [place, String(place)];
    this.track.setAttribute("aria-valuetext", `Step ${place + 1}`);
    this.chapters.selectedIndex = [...this.chapters.options].filter(({ value }) => Number(value) <= place).length - 1;
    // A button that is only marked as disabled keeps the keyboard focus.
    find(element, "[name=back]").setAttribute("aria-disabled", String(place === 0));
    find(element, "[name=goOn]").setAttribute("aria-disabled", String(isLast));
    element.classList.toggle("finished", isLast);
  }

  /** @param {[label: string, address: string][]} links Where the reader can go from here. */
  offer(links) {
    find(this.element, ".onward").replaceChildren(
      ...links.map(([label, href]) => html("a", { href, target: "_top" }, label)));
  }
}

/**
 * Converts a step's Markdown, of which only emphasis and code spans are supported.
 * @param {Step} step
 * @returns {HTMLElement[]}
 */
function stepText({ paragraphs }) {
  const inline = (/** @type {string} */ text) => text.split(/(`[^`]+`|\*[^* ][^*]*\*)/).map((part, place) =>
    place % 2 === 0 ? part : html(part.startsWith("`") ? "code" : "em", {}, part.slice(1, -1)));
  return paragraphs.map(text => html("p", {}, ...inline(text)));
}
