// The controls for actions that concern no single server: the clients' calls, and partitions.

import { find, html } from "../dom.js";
import { filledCommand } from "./actions.js";

export class Toolbar {
  /**
   * @param {HTMLElement} element
   * @param {() => Run} run Returns the current run.
   * @param {(command: string) => void} perform
   */
  constructor(element, run, perform) {
    this.element = element;
    this.run = run;
    this.perform = perform;
    /** What the controls were made for. They are kept for as long as possible, so that they keep the focus. */
    this.purpose = "";
  }

  /** Offers the actions of the current run. */
  update() {
    const { presentation: { actions, groups, hasPeerLinks }, servers } = this.run();
    const purpose = JSON.stringify([actions, servers]);
    if (purpose === this.purpose) return;
    this.purpose = purpose;
    // The picture of several groups needs the whole height of its column.
    find(document, groups.length > 1 ? ".invitation" : ".controls").after(this.element);
    const calls = actions.filter(({ command }) => !command.includes("{server}")).map(({ label, command, isExpert }) => {
      const button = this.button(label, () => filledCommand(command, this.run()));
      button.classList.toggle("expert", isExpert);
      return button;
    });
    this.element.replaceChildren(...calls, ...(hasPeerLinks && servers.length > 1 ? [this.partitioner(servers)] : []),
      this.button("Heal", () => "heal"));
  }

  /**
   * @param {string[]} servers
   * @returns {HTMLElement} A checkbox for each server, and a button that cuts the checked ones off.
   */
  partitioner(servers) {
    const boxes = servers.map(name => html("input", { type: "checkbox", value: name }));
    const side = () => boxes.filter(box => box.checked).map(box => box.value);
    const split = this.button("Cut off", () => `split ${side().join(" ")}`);
    const group = html("div", { class: "partition", role: "group", "aria-label": "Partition" }, "Partition:",
      ...boxes.map(box => html("label", {}, box, box.value)), split);
    split.disabled = true;
    group.addEventListener("change", () => { split.disabled = [0, servers.length].includes(side().length); });
    return group;
  }

  /**
   * @param {string} label
   * @param {() => string} command
   * @returns {HTMLButtonElement}
   */
  button(label, command) {
    const button = html("button", {}, label);
    button.addEventListener("click", () => this.perform(command()));
    return button;
  }
}
