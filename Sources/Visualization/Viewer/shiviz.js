// The run as ShiViz reads it (https://bestchai.bitbucket.io/shiviz): each event in words, who handled it, and its vector
// clock, which says how many events of each server and client came before it.

const logLine = String.raw`(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`;

/** A file for ShiViz. Its first line says how to read the others; the second one would separate several runs. */
function forShiViz(run) {
  const words = new Words(run);
  const clocks = new Map();
  const latest = new Map();
  const lines = [logLine, ""];
  for (const event of run.events) {
    if (!event.by) continue;
    const before = [latest.get(event.by), event.lines[0].is === "receive" && clocks.get(event.cause)].filter(Boolean);
    const clock = {};
    for (const [name, count] of before.flatMap(Object.entries)) clock[name] = Math.max(clock[name] ?? 0, count);
    clock[event.by] = (clock[event.by] ?? 0) + 1;
    clocks.set(event.number, clock);
    latest.set(event.by, clock);
    lines.push(`${milliseconds(event.at)} ${words.event(event)}`, `${event.by} ${JSON.stringify(clock)}`);
  }
  return lines.join("\n") + "\n";
}

/** Has the browser save a text as a file. */
function save(text, name) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([text], { type: "text/plain" }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}
