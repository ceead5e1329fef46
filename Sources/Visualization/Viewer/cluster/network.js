// The links between the servers, and the sides of a partition.

import { svg } from "../dom.js";

/** @import { ClusterState } from "../types.js" */
/** @import { Ring } from "./ring.js" */

/**
 * Returns the shapes behind the servers. A link counts as cut if either of its directions is.
 * @param {ClusterState} state
 * @param {Ring} ring
 * @param {Presentation} presentation
 * @param {string[]} clients Those in the picture.
 * @returns {SVGElement[]}
 */
export function networkShapes({ servers, cut, clientsCut }, ring, presentation, clients) {
  const names = [...servers.keys()];
  const cutLinks = new Set(cut.flatMap(([from, to]) => [`${from} ${to}`, `${to} ${from}`]));
  const isCut = (/** @type {string} */ one, /** @type {string} */ other) => cutLinks.has(`${one} ${other}`);
  const path = (/** @type {string[]} */ nodes) =>
    `M${nodes.map(name => `${ring.point(name).x} ${ring.point(name).y}`).join("L")}`;
  // If the servers have links of their own, a client's are drawn only while they are cut.
  const clientLinks = clients.flatMap(client => names.flatMap(name => {
    const isBroken = clientsCut.some(([from, to]) => from === client && to === name);
    if (!isBroken && presentation.hasPeerLinks) return [];
    return [svg("path", { class: isBroken ? "broken link" : "link", d: path([client, name]) })];
  }));
  if (!presentation.hasPeerLinks) return clientLinks;
  const groups = connectedGroups(names, isCut).sort((one, other) => other.length - one.length);
  // Sides may overlap, so each has its own color and a margin.
  const outlines = groups.length < 2 ? [] : groups.flatMap((group, place) => [
    svg("path", { class: "margin", d: `${path(group)}z`, "stroke-width": 108 * ring.scale }),
    svg("path", { class: `group side${place % 3}`, d: `${path(group)}z`, "stroke-width": 96 * ring.scale }),
  ]);
  const links = names.flatMap((one, place) =>
    presentation.peers(one, names).filter(other => names.indexOf(other) > place).map(other =>
      svg("path", { class: isCut(one, other) ? "broken link" : "link", d: path([one, other]) })));
  return [...outlines, ...links, ...clientLinks];
}

/**
 * @param {string[]} names
 * @param {(one: string, other: string) => boolean} isCut
 * @returns {string[][]} The connected components, each in the order of `names`.
 */
function connectedGroups(names, isCut) {
  /** @type {string[][]} */
  const groups = [];
  for (const name of names) {
    if (groups.some(group => group.includes(name))) continue;
    const reached = new Set([name]);
    // Iterating over a set also visits the members that are added on the way.
    for (const member of reached) for (const other of names) if (!isCut(member, other)) reached.add(other);
    groups.push(names.filter(other => reached.has(other)));
  }
  return groups;
}
