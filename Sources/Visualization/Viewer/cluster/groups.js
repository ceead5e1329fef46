// The layout for several Raft groups. Each has a panel with its servers and the lesson's cells. The first panel is at
// the top, the others are side by side at the bottom, and the clients are between them.

import { svg } from "../dom.js";
import { Ring } from "./ring.js";
import { cellShape } from "./symbols.js";

/** @import { ClusterState, Point, Server } from "../types.js" */

/** @typedef {Point & { width: number, height: number }} Box */
/** @typedef {{ name: string, servers: string[], frame: Box, title: Point, seats: Box, rows: Box }} GroupPanel */

/** The space between two panels, and the heights of a row's label and of a cell. */
const [panelGap, rowLabelHeight, cellHeight] = [8, 20, 34];
/** A row wraps onto a second line if its cells would be narrower than this. */
const minCellWidth = 26;

export class GroupLayout extends Ring {
  /**
   * @param {Presentation["groups"]} groups At least two.
   * @param {string[]} clients
   */
  constructor([first, ...others], clients) {
    super([], []);
    const width = (520 - panelGap) / others.length - panelGap;
    /** @type {GroupPanel[]} */
    this.panels = [
      {
        ...first, frame: { x: panelGap, y: 2, width: 520 - 2 * panelGap, height: 128 }, title: { x: 16, y: 22 },
        seats: { x: panelGap, y: 22, width: 140, height: 106 }, rows: { x: 152, y: 7, width: 354, height: 118 },
      },
      ...others.map((group, place) => {
        const x = panelGap + place * (width + panelGap);
        return {
          ...group, frame: { x, y: 274, width, height: 204 }, title: { x: x + 8, y: 398 },
          seats: { x, y: 276, width, height: 106 }, rows: { x: x + 5, y: 383, width: width - 10, height: 90 },
        };
      }),
    ];
    this.scale = Math.min(...this.panels.map(({ servers, seats }) =>
      servers.length === 1 ? 0.92 : Math.min(0.62, seats.width / 80 / servers.length)));
    for (const { servers, seats } of this.panels) servers.forEach((name, place) => {
      // The servers are on an ellipse, which leaves room for their labels below it.
      const [angle, extent] = [2 * Math.PI * (place + 0.5) / servers.length, servers.length > 1 ? 1 : 0];
      this.points.set(name, {
        x: seats.x + seats.width / 2 - (seats.width / 2 - 28) * extent * Math.sin(angle),
        y: seats.y + seats.height * (0.42 - 0.24 * extent * Math.cos(angle)),
      });
    });
    clients.forEach((name, place) => this.points.set(name, { x: 520 * (place + 0.5) / clients.length, y: 194 }));
  }

  isLabelAbove() { return false; }

  clientLabelPlace() { return { y: -28 }; }

  /**
   * Returns the panels. Each shows the cells of its most advanced server, which are faded if that server is down.
   * @param {ClusterState} state
   * @param {Presentation["focusedCell"]} focus
   * @returns {SVGElement[]}
   */
  panelShapes(state, focus) {
    return this.panels.map(({ name, servers, frame, title, rows }) => {
      const server = mostAdvanced(servers, state);
      return svg("g", { class: server.isUp ? "raft-group" : "raft-group down", "data-part": name },
        svg("rect", { ...frame, rx: 10 }), svg("text", { class: "raft-group-name", ...title }, name),
        svg("g", { class: focus ? "debugging" : "" }, ...cellRows(server, rows)),
        ...focus ? focusedCells(server, rows, focus) : []);
    });
  }
}

/**
 * @param {string[]} names The servers of a group.
 * @param {ClusterState} state
 * @returns {Server} The one with the highest commit index.
 */
export function mostAdvanced(names, state) {
  const progress = (/** @type {Server} */ server) => server.isUp ? server.commit : server.commitAtCrash - 0.5;
  return names.flatMap(name => state.servers.get(name) ?? []).sort((one, other) => progress(other) - progress(one))[0];
}

/**
 * Returns one large cell of each row, side by side.
 * @param {Server} server
 * @param {Box} box
 * @param {[position: number, title: string]} focus
 * @returns {SVGElement[]}
 */
function focusedCells({ marks }, box, [position, title]) {
  const [width, height] = [110, 52];
  const rows = marks.filter(mark => mark[0] === "cells").filter(row => row.length > position + 2);
  return rows.map(([, label, ...cells], row) => {
    const [x, y] = [box.x + box.width * (row + 0.5) / rows.length, box.y + (box.height - height + rowLabelHeight) / 2];
    const [, ...rest] = cells[position];
    return svg("g", { class: "cells focused" }, svg("text", { class: "cells-label", x, y: y - 8 }, label),
      cellShape([title, ...rest], { x: x - width / 2, y, width, height }));
  });
}

/**
 * @param {Server} server
 * @param {Box} box
 * @returns {SVGElement[]}
 */
function cellRows({ marks }, box) {
  const rows = marks.filter(mark => mark[0] === "cells");
  return rows.map(([, label, ...cells], row) => {
    const top = box.y + row * box.height / rows.length;
    const columns = box.width / cells.length < minCellWidth ? Math.ceil(cells.length / 2) : cells.length;
    const width = box.width / columns;
    const shapes = cells.map((cell, place) => cellShape(cell, {
      x: box.x + place % columns * width + 1, y: top + rowLabelHeight + Math.floor(place / columns) * (cellHeight + 2),
      width: width - 2, height: cellHeight,
    }));
    return svg("g", { class: "cells" },
      svg("text", { class: "cells-label", x: box.x + box.width - 2, y: top + 15 }, label), ...shapes);
  });
}
