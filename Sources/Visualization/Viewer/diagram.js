// The space-time diagram: a line for each server and client, time from top to bottom, arrows for messages.
//
// Only what is in sight is drawn, so that a run may have a hundred thousand events.

/** The least and the greatest distance between two events, in pixels, and how many nanoseconds a pixel stands for. */
const [closest, farthest, scale] = [24, 64, 200_000];

/** How many events an arrow may span whose two ends are both out of sight. */
const longestArrow = 400;

/** The least width for the words beside the lines, in pixels. */
const narrowest = 260;

class Diagram {
  /** @param select is called with the number of an event that a person points at. */
  constructor(run, scroller, select) {
    Object.assign(this, { scroller, selected: 0, isShown: () => true });
    this.names = scroller.appendChild(document.createElement("div"));
    this.names.className = "names";
    this.sheet = scroller.appendChild(document.createElement("div"));
    this.sheet.className = "sheet";
    scroller.addEventListener("scroll", () => this.draw(), { passive: true });
    this.sheet.addEventListener("click", event => {
      const row = event.target.closest("[data-event]");
      if (row) select(Number(row.dataset.event));
    });
    this.arrange(run);
    new ResizeObserver(() => this.draw()).observe(scroller);
  }

  /** Gives each event that is shown its place, from the first one on. */
  arrange(run = this.run) {
    Object.assign(this, { run, rows: [], heights: [], places: [], words: new Words(run) });
    this.extend();
  }

  /** Gives the events that are new their places. */
  extend() {
    this.lanes = this.run.lanes;
    for (const event of this.run.events.slice(this.places.length)) {
      this.places.push(this.isShown(event) ? this.rows.length : -1);
      if (!this.isShown(event)) continue;
      const before = this.rows.at(-1);
      const distance = before ? Math.min(farthest, Math.max(closest, (event.at - before.at) / scale)) : 2 * closest;
      this.heights.push((this.heights.at(-1) ?? 0) + distance);
      this.rows.push(event);
    }
    this.length = (this.heights.at(-1) ?? 0) + 2 * closest;
    this.draw();
  }

  /** The row of an event, or of the next one that is shown. */
  row(number) {
    while (number < this.places.length && this.places[number] < 0) number += 1;
    return number < this.places.length ? this.places[number] : this.rows.length - 1;
  }

  select(number) {
    this.selected = number;
    const height = this.heights[this.row(number)] ?? 0;
    const { scrollTop, clientHeight } = this.scroller;
    if (height < scrollTop + 2 * closest || height > scrollTop + clientHeight - 2 * closest)
      this.scroller.scrollTop = height - clientHeight / 2;
    this.draw();
  }

  // Drawing

  /** Half of the width is for the words. */
  get laneWidth() { return Math.max(28, Math.min(56, (this.scroller.clientWidth / 2 - 78) / this.lanes.length)); }
  x(name) { return 78 + this.laneWidth * Math.max(0, this.lanes.indexOf(name)) + this.laneWidth / 2; }
  get wordsAt() { return 78 + this.laneWidth * this.lanes.length + 12; }

  draw() {
    const top = Math.max(0, this.scroller.scrollTop - 200);
    const bottom = Math.min(this.length, top + this.scroller.clientHeight + 400);
    const [first, last] = [this.firstBelow(top), this.firstBelow(bottom)];
    const rows = this.rows.slice(first, last);
    this.led = new Set([this.selected, ...this.run.whatLedTo(this.selected)]);
    const chosen = this.heights[this.places[this.selected]] ?? -closest;
    const parts = [
      `<rect class="chosen" x="0" y="${chosen - closest / 2}" width="100%" height="${closest}"/>`,
      ...this.lanes.map(name => this.lane(name, first, last, top, bottom)),
      ...this.arrows(first, last),
      ...rows.map((event, place) => this.mark(event, this.heights[first + place])),
    ];
    this.names.innerHTML = this.lanes.map(name => `<span style="left:${this.x(name)}px">${name}</span>`).join("");
    this.sheet.style.height = `${this.length}px`;
    this.sheet.style.minWidth = this.names.style.minWidth = `${this.wordsAt + narrowest}px`;
    this.sheet.innerHTML =
      `<svg style="top:${top}px" width="100%" height="${bottom - top}" role="img" aria-label="timeline of the run">`
      + `<g transform="translate(0 ${-top})">${parts.join("")}</g></svg>`;
  }

  firstBelow(height) {
    let [low, high] = [0, this.rows.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.heights[middle] < height) low = middle + 1; else high = middle;
    }
    return low;
  }

  /**
   * The line of a server or a client: how it is drawn tells a server's role, and whether a client waits for a result. A
   * gap says that a server is down.
   */
  lane(name, first, last, top, bottom) {
    const x = this.x(name);
    const before = { role: this.run.servers.includes(name) ? "down" : "client" };
    const turns = this.run.turns.get(name) ?? [];
    const start = this.rows[first]?.number ?? 0;
    let place = turns.findLastIndex(turn => turn.event < start);
    let [drawn, height] = ["", top];
    for (; place < turns.length; place += 1) {
      const next = turns[place + 1];
      const isLast = !next || next.event > (this.rows[last - 1]?.number ?? 0);
      const end = isLast ? bottom : this.heights[this.row(next.event)];
      const { role, isCut } = turns[place] ?? before;
      if (isCut) drawn += `<path class="cut" d="M${x} ${height}V${end}"/>`;
      drawn += `<path class="${role} lane" d="M${x} ${height}V${end}"/>`;
      height = end;
      if (isLast) break;
    }
    return drawn;
  }

  arrows(first, last) {
    const drawn = [];
    for (const event of this.rows.slice(Math.max(0, first - longestArrow), last))
      for (const line of event.lines) if (line.is === "send") drawn.push(this.arrow(line, event, first));
    return drawn;
  }

  arrow(line, event, first) {
    if (![line.by, line.to].every(name => this.lanes.includes(name))) return "";
    const message = this.run.messages.get(line.n);
    const [from, start] = [this.x(line.by), this.heights[this.places[event.number]]];
    const kind = `${line.by.startsWith("C") || line.to.startsWith("C") ? "client " : ""}message`;
    const arrivals = message.arrivals.filter(arrival => this.places[arrival] >= first);
    const drawn = arrivals.map(arrival => {
      const isOnPath = this.led.has(arrival) && this.led.has(event.number);
      const end = this.heights[this.places[arrival]];
      return `<path class="${kind}${isOnPath ? " path" : ""}" marker-end="url(#head)" `
        + `d="M${from} ${start}L${this.x(line.to)} ${end}"/>`;
    });
    if (!message.loss && message.arrivals.length === message.copies) {
      const [x, y] = [from + (this.x(line.to) - from) * 0.4, start + closest];
      drawn.push(`<path class="flying ${kind}" marker-end="url(#head)" d="M${from} ${start}L${x} ${y}"/>`);
    }
    if (message.loss && this.places[event.number] >= first - 4) {
      const [x, y] = [from + (this.x(line.to) - from) * 0.6, start + closest * 0.6];
      drawn.push(`<path class="lost ${kind}" d="M${from} ${start}L${x} ${y}m-4 -4l8 8m0 -8l-8 8"/>`);
    }
    return drawn.join("");
  }

  mark(event, height) {
    const [line] = event.lines;
    const isDeparture = event.number === this.run.departure || event.number === this.run.lead?.event;
    const classes = ["event", line.is, this.led.has(event.number) ? "path" : "", isDeparture ? "departure" : ""];
    const border = isDeparture ? `<line x2="100%" y1="${height - closest / 2}" y2="${height - closest / 2}"/>` : "";
    const symbol = this.lanes.includes(event.by) ? Diagram.symbol(line.is, this.x(event.by), height) : "";
    return `<g class="${classes.join(" ")}" data-event="${event.number}">`
      + `<rect class="row" x="0" y="${height - closest / 2}" width="100%" height="${closest}"/>`
      + `${border}<text class="time" x="70" y="${height + 4}">${this.run.label(event)}</text>${symbol}`
      + `<text class="words" x="${this.wordsAt}" y="${height + 4}">${escaped(this.words.event(event))}</text></g>`;
  }

  static symbol(kind, x, y) {
    switch (kind) {
      case "timeout": return `<path class="symbol" d="M${x - 5} ${y - 6}h10l-10 12h10z"/>`;
      case "crash": return `<path class="symbol" d="M${x - 6} ${y - 6}l12 12m0 -12l-12 12"/>`;
      case "start": return `<path class="symbol" d="M${x} ${y - 7}l6 11h-12z"/>`;
      default: return `<circle class="symbol" cx="${x}" cy="${y}" r="4"/>`;
    }
  }
}

const escaped = text => text.replace(/[&<>"]/g, character => `&#${character.charCodeAt(0)};`);
