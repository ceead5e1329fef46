// The part of the URL after `#`, which identifies what the page shows: `#event=17`, `#scenario=2-figure-8&step=4` or
// `#run=2.5.1;start all`.

import { isEmbedded } from "./dom.js";

/** @returns {URLSearchParams} */
export function readAddress() {
  return new URLSearchParams(location.hash.slice(1));
}

/**
 * Changes the URL without adding a history entry. Undefined fields are left out.
 * @param {Record<string, string | number | undefined>} fields
 */
export function writeAddress(fields) {
  const pairs = Object.entries(fields).flatMap(([name, value]) =>
    value === undefined ? [] : [`${name}=${encodeURIComponent(value)}`]);
  const hash = `#${pairs.join("&")}`;
  try {
    if (hash !== location.hash) history.replaceState(null, "", hash);
  } catch {
    // Safari throws if the URL changes too often, as it does while the slider is dragged.
  }
}

/** Makes the current URL the one that Back returns to. A frame does not add to the history of the page around it. */
export function addHistoryEntry() {
  if (!isEmbedded) history.pushState(null, "", location.href);
}

/**
 * Keeps `#event=N` in step with the event that a viewer of a recording shows. Returns whether the URL named an event.
 * @param {Viewer} viewer
 * @returns {boolean}
 */
export function linkEvents(viewer) {
  const follow = () => {
    const event = Number.parseInt(readAddress().get("event") ?? "", 10);
    if (!Number.isNaN(event)) viewer.select(event);
    return !Number.isNaN(event);
  };
  viewer.rests = () => writeAddress({ event: viewer.selected });
  addEventListener("hashchange", follow);
  return follow();
}
