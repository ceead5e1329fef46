// What stands beside the diagram: the selected event, and the servers after it.

class Panel {
  constructor(run, element, select) {
    Object.assign(this, { element, introduction: () => "", isRemarkable: () => false });
    this.open(run);
    element.addEventListener("click", event => {
      const link = event.target.closest("[data-event]");
      if (!link) return;
      // The address may be that of a run with servers, which must not get lost.
      event.preventDefault();
      select(Number(link.dataset.event));
    });
  }

  open(run) { Object.assign(this, { run, words: new Words(run) }); }

  show(number) {
    const event = this.run.events[number];
    const world = this.run.worldAfter(number);
    this.replace(this.introduction() + (event ? this.event(event) + this.servers(world, event) : ""));
  }

  /** Shows something else. If a button or link had the focus, the first one of its kind gets it. */
  replace(content) {
    const { activeElement: former } = document;
    const hadFocus = this.element.contains(former);
    this.element.innerHTML = content;
    if (!hadFocus) return;
    this.element.querySelector(`${former.localName}:not([disabled])`)?.focus({ preventScroll: true });
  }

  /** What an event led to, in words. */
  effects(event) {
    const isLoss = event?.lines[0].is === "lose" && event.lines.length > 1;
    return event?.lines.slice(isLoss ? 0 : 1).map(line => this.words.effect(line)).filter(Boolean) ?? [];
  }

  event(event) {
    const items = this.effects(event).map(words =>
      `<li${this.isRemarkable(event, words) ? " class=\"remarkable\"" : ""}>${escaped(words)}</li>`);
    const causes = this.run.whatLedTo(event.number, 5).map(cause => {
      return `<li><a href="#event=${cause}" data-event="${cause}">${this.run.label(this.run.events[cause])}</a> `
        + `${escaped(this.words.event(this.run.events[cause]))}</li>`;
    });
    return `<section class="event"><h2><span>${this.run.label(event)}${this.run.showsSteps ? "." : " ms"}</span> `
      + `${escaped(this.words.event(event))}</h2>${this.drawing(event)}`
      + (items.length ? `<ul>${items.join("")}</ul>` : "")
      + (causes.length ? `<h3>Caused by</h3><ol class="causes">${causes.join("")}</ol>` : "") + "</section>";
  }

  /** The drawing that explains a broken rule, if there is one. */
  drawing({ lines: [line] }) { return line.drawing ? `<pre class="scrolls" tabindex="0">${escaped(line.drawing)}</pre>` : ""; }

  servers(world, event) {
    if (!world.servers.size) return "";
    const { serverName, termName } = this.run.presentation;
    const rows = [...world.servers.values()].map(server => {
      const cells = server.isUp
        ? [escaped(serverName ?? server.role), server.term, server.vote ?? "–", this.timers(server, event.at), this.disk(server)]
        : ["down", server.term, server.vote ?? "–", "", ""];
      const mark = server.name === event.by ? " class=\"selected\"" : "";
      return `<tr${mark}><th>${server.name}</th><td class="role ${server.role}">${cells[0]}</td>`
        + cells.slice(1).map(cell => `<td>${cell}</td>`).join("") + "</tr>";
    });
    return `<section><table class="servers"><thead><tr><td></td><th>role</th><th>${escaped(termName)}</th>`
      + `<th>vote</th><th>timers (ms left)</th><th>disk</th></tr></thead><tbody>${rows.join("")}</tbody></table>`
      + `${this.leaderships(world)}${this.configurations(world)}</section>`;
  }

  /** What leaders know of the logs of the others. */
  leaderships(world) {
    return [...world.servers.values()].filter(server => server.followers.length).map(({ name, followers }) => {
      const row = (title, place, cell) =>
        `<tr><th>${title}</th>${followers.map(follower => `<${cell}>${follower[place]}</${cell}>`).join("")}</tr>`;
      return `<table class="followers">${row(`${name}’s view`, 0, "th")}${row("matchIndex", 1, "td")}`
        + `${row("nextIndex", 2, "td")}</table>`;
    }).join("");
  }

  /** The configurations that are in force, each with the servers where it is. */
  configurations(world) {
    const places = new Map();
    for (const { name, configuration, isUp } of world.servers.values())
      if (isUp && configuration) places.set(configuration, [...places.get(configuration) ?? [], name]);
    const lines = [...places].map(([configuration, names]) =>
      `${escaped(configuration)}${places.size > 1 ? ` at ${names.join(", ")}` : ""}`);
    return lines.length ? `<p>Configuration: ${lines.join("; ")}</p>` : "";
  }

  timers(server, now) {
    return Object.entries(server.timers).map(([name, until]) => `${name} ${Math.round((until - now) / 1e6)}`).join(", ");
  }

  disk(server) { return server.unsynced ? `${server.unsynced} unsynced` : ""; }
}
