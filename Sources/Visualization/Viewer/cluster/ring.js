// Where the servers and clients are in the picture, which is 520 units wide.

/** @import { Point } from "../types.js" */

const ringCenter = { x: 260, y: 244 };
const ringRadius = 168;

export class Ring {
  /**
   * @param {string[]} servers
   * @param {string[]} clients At most eight.
   */
  constructor(servers, clients) {
    this.height = 480;
    /** The size of a server relative to the usual one. Large clusters have smaller servers. */
    this.scale = servers.length === 1 ? 1.6 : Math.min(1, 9 / servers.length);
    /** @type {Map<string, Point>} */
    this.points = new Map();
    const radius = servers.length > 1 ? ringRadius : 0;
    servers.forEach((name, place) => {
      const angle = 2 * Math.PI * place / servers.length;
      this.points.set(name, { x: ringCenter.x + radius * Math.sin(angle), y: ringCenter.y - radius * Math.cos(angle) });
    });
    // Clients fill the corners, starting at the top left.
    clients.forEach((name, place) => {
      const inset = 34 + 58 * Math.floor(place / 4);
      this.points.set(name, { x: place % 2 ? 520 - inset : inset, y: place % 4 < 2 ? 30 : 452 });
    });
  }

  /**
   * @param {string} name
   * @returns {Point}
   */
  point(name) { return this.points.get(name) ?? ringCenter; }

  /**
   * Whether a server's label goes above it, which is outside the ring.
   * @param {string} name
   * @returns {boolean}
   */
  isLabelAbove(name) { return this.point(name).y < ringCenter.y - 1; }

  /**
   * Clients are in the corners, so their labels extend inward.
   * @param {string} name
   * @returns {Record<string, string | number>} The attributes that place a client's label.
   */
  clientLabelPlace(name) {
    const { x, y } = this.point(name);
    return { x: x < 260 ? -27 : 27, y: y < 240 ? 36 : -25, "text-anchor": x < 260 ? "start" : "end" };
  }

  /**
   * Returns a point on the path between the edges of two nodes. The two directions of a link use separate lanes.
   * @param {string} from
   * @param {string} to
   * @param {number} fraction From 0 at the sender to 1 at the receiver.
   * @returns {Point}
   */
  along(from, to, fraction) {
    const [start, end] = [this.point(from), this.point(to)];
    const length = Math.hypot(end.x - start.x, end.y - start.y) || 1;
    const [dx, dy] = [(end.x - start.x) / length, (end.y - start.y) / length];
    const [margin, lane] = [26 * this.scale, 8];
    const distance = margin + (length - 2 * margin) * fraction;
    return { x: start.x + dx * distance - dy * lane, y: start.y + dy * distance + dx * lane };
  }
}

/** A low layout for three servers and two clients, which stays legible when tables take most of the height. */
export class Triangle extends Ring {
  /**
   * @param {string[]} servers
   * @param {string[]} clients
   */
  constructor(servers, clients) {
    super([], clients);
    this.height = 280;
    const corners = [{ x: 260, y: 72 }, { x: 440, y: 208 }, { x: 80, y: 208 }];
    servers.forEach((name, index) => this.points.set(name, corners[index]));
  }

  /** @param {string} name */
  isLabelAbove(name) { return this.point(name).y < this.height / 2; }
}

/** The layout for servers that talk only to clients: the clients are on the left, and the servers on the right. */
export class Columns extends Ring {
  /** More nodes than this would be too small in a column. */
  static maxLength = 5;

  /**
   * @param {string[]} servers
   * @param {string[]} clients
   */
  constructor(servers, clients) {
    super([], []);
    this.scale = Math.min(1, 4.4 / servers.length);
    for (const { names, x } of [{ names: clients, x: 76 }, { names: servers, x: 436 }]) {
      names.forEach((name, place) => this.points.set(name, { x, y: 480 * (place + 0.4) / names.length }));
    }
  }

  isLabelAbove() { return false; }

  clientLabelPlace() { return { y: 38 }; }
}

/**
 * @param {Point} point
 * @returns {string} The SVG transform that moves the origin to the point.
 */
export function translation({ x, y }) {
  return `translate(${x.toFixed(1)} ${y.toFixed(1)})`;
}
