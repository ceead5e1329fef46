// What the page shows: a run that was recorded, or servers to play with.

const keys = {
  ArrowRight: "next", ArrowLeft: "previous", ArrowDown: "next", ArrowUp: "previous", j: "nextOfServer",
  k: "previousOfServer", w: "why", Home: "first", End: "last", " ": "play",
};

function listen(viewer) {
  document.addEventListener("keydown", event => {
    if (event.target.matches("input[type=text], select") || event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === " " && event.target.matches("button")) return;
    if (event.key === "/") viewer.search.focus();
    else if (keys[event.key]) viewer[keys[event.key]]();
    else return;
    event.preventDefault();
  });
}

function showRecording(text) {
  const run = new Run(text);
  const viewer = new Viewer(run, document.querySelector("main"));
  listen(viewer);
  linkEvents(viewer, run.violation?.event ?? 0);
}

async function showServers(content) {
  const playground = new Playground(content);
  const run = linked("run") && Play.parse(linked("run"));
  // The link may be that of another page, which was in this file before.
  const scene = run && playground.scene(run);
  await playground.open(scene ? { ...scene, ...run } : playground.first);
  listen(playground.viewer);
  addEventListener("hashchange", () => location.reload());
}

/** What stands in the page: one of these, by its name. */
const shows = {
  run: showRecording,
  comparison: text => listen(new Comparison(JSON.parse(text)).viewers[0]),
  servers: text => showServers(JSON.parse(text)),
};
const { id, textContent } = document.querySelector("script[type='application/json']");
shows[id](textContent);
