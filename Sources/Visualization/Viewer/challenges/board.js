// The buttons for a challenge's moves: a row for each server and client, and one for each message in flight.

import { html } from "../dom.js";
import { describeMessage } from "./descriptions.js";
import { isClientWaiting, waitingMessages } from "./moves.js";

/** @import { Attempt } from "./attempt.js" */

/**
 * Redraws the buttons. The keyboard focus stays at the same place among them.
 * @param {HTMLElement} element
 * @param {Attempt} attempt
 */
export function drawBoard(element, { run, offered, challenge }) {
  const row = (/** @type {string} */ subject, /** @type {string} */ title, details = "") =>
    html("div", { class: "move-row", role: "group", "aria-label": `${title}, ${details}`, "data-subject": subject },
      html("div", {}, html("b", {}, title), " ", html("small", {}, details)),
      ...offered.filter(move => move.subject === subject).map(({ label, command, isPossible }) =>
        html("button", { "data-move": command, "aria-disabled": String(!isPossible) }, label)));
  const state = run.worldAfter(run.events.length - 1);
  const servers = [...state.servers.values()].map(({ name, isUp, role, term, timers }) => {
    const isSticky = challenge.controls.includes("stickiness") && "stickiness" in timers;
    return row(name, name, isUp ? `${isSticky ? "sticky " : ""}${role}, term ${term}` : "crashed");
  });
  const clients = offered.some(move => move.subject === "C1")
    ? [row("C1", "C1", isClientWaiting(run) ? "waiting for a result" : "idle")] : [];
  const messages = waitingMessages(run).map(message => {
    const { name, details } = describeMessage(message, run);
    return row(String(message.n), `${message.by} → ${message.to}: ${name}`, details);
  });
  const remark = challenge.controls.includes("all") ? "Deliver all includes the messages that follow from these." : "";
  const focused = [...element.querySelectorAll("button")].findIndex(button => button === document.activeElement);
  element.replaceChildren(...servers, ...clients, row("all", `Messages in flight: ${messages.length}`, remark),
    html("div", { class: "waiting-messages" }, ...messages));
  const buttons = element.querySelectorAll("button");
  buttons[Math.min(focused, buttons.length - 1)]?.focus({ preventScroll: true });
}
