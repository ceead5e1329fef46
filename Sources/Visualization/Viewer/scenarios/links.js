// Opens the scenario, the run or the free play that an address describes.

/** @import { Scenario } from "./catalog.js" */
/** @import { Playground } from "./playground.js" */

/**
 * Opens an address. If the page cannot show it, it says why and opens what it starts with.
 * @param {Playground} playground
 * @param {URLSearchParams} address
 */
export async function openAddress(playground, address) {
  playground.report("");
  try {
    await loadAddress(playground, address);
  } catch (error) {
    if (!address.size) throw error;
    playground.report(error);
    await loadAddress(playground, new URLSearchParams());
  }
}

/**
 * @param {Playground} playground
 * @param {URLSearchParams} address
 */
async function loadAddress(playground, address) {
  const { catalog, viewer } = playground;
  const [name, link] = [address.get("scenario"), address.get("run")];
  const [step, event] = ["step", "event"].map(field => Number.parseInt(address.get(field) ?? "", 10));
  const named = catalog.scenarios.find(scenario => scenario.name === name);
  if (name && !named) throw new Error(`This page has no scenario “${name}”.`);
  const startsWithFreePlay = playground.presentation === "playground" && catalog.content.module;
  const scenario = named ?? (link || startsWithFreePlay ? null : catalog.scenarios[0]);
  const place = Math.max(0, Math.min(step - 1 || 0, (scenario?.steps.length ?? 0) - 1));
  const code = address.get("code");
  if (viewer.code && code !== null) viewer.code.isRequested = true;
  if (link) {
    await openRun(playground, link, scenario ?? null, place);
  } else if (scenario && viewer.code && code && code !== "on") {
    const found = Number.isNaN(step) ? scenario.steps[0].story.stepExecuting(code) : place;
    if (found < 0) throw new Error(`This scenario does not execute ${code}.`);
    await playground.openStep(scenario, found, code);
  } else if (scenario) {
    await playground.openStep(scenario, place);
    // A link may name an event without its step.
    while (event >= viewer.run.events.length && scenario.steps[playground.step + 1]?.commands.length) {
      await playground.openStep(scenario, playground.step + 1);
    }
  } else {
    const settings = catalog.freePlay(Number(address.get("lesson")) || undefined);
    const count = address.get("servers") ?? String(settings.count);
    if (!/^[1-9]\d?$/.test(count)) throw new Error(`This link is damaged: “${count}” is not a number of servers.`);
    const play = await catalog.start({ ...settings, count: Number(count) }, []);
    for (const command of play.run.presentation.setup) play.give(command);
    const first = play.run.events.length;
    play.give("start all");
    playground.show(play, null, 0, false);
    playground.playback.present(first);
  }
  if (!Number.isNaN(event)) viewer.select(event);
}

/**
 * @param {Playground} playground
 * @param {string} link The run, as `Play.link` encodes it.
 * @param {Scenario | null} scenario The scenario that the run departed from.
 * @param {number} place
 */
async function openRun(playground, link, scenario, place) {
  if (!/^\d+\.[1-9]\d?\.\d+(;|$)/.test(link)) throw new Error("This link is damaged: it does not describe a run.");
  const { orders, ...settings } = Play.parse(link);
  /** @type {string[]} */
  const commands = orders.flatMap((/** @type {{ order: string, times: number }} */ { order, times }) =>
    Array(Math.min(times, 1000)).fill(order));
  const story = scenario ? undefined : playground.catalog.stories.find(other =>
    !other.isOnlyRecorded && other.stepOf(settings, commands) >= 0);
  // A story's own page has only its recording. The playground beside it can run any link.
  if (!story && playground.presentation === "story" && !playground.catalog.isLive(settings.lesson)) {
    return location.replace(`playground.html#${new URLSearchParams({ run: link })}`);
  }
  const play = await playground.catalog.start(settings, orders, story);
  const step = story?.stepOf(settings, commands) ?? place;
  playground.show(play, scenario ?? story ?? null, step, story !== undefined);
  playground.viewer.code?.list(0);
  playground.viewer.last();
  const skipped = play.skipped.join(", ");
  if (skipped) playground.report(`The link has commands that are not possible: ${skipped}.`);
}
