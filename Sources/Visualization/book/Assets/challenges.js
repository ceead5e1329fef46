// Marks the challenges that have been solved in this browser. `Viewer/challenges/page.js` stores each solution's link,
// and also passes it to this page in a frame if the two may not share their storage.

// Unlike `load`, this event also fires when the Back button restores the page.
addEventListener("pageshow", () => {
  for (const section of document.querySelectorAll(".challenge")) {
    try {
      const name = section.getAttribute("data-name");
      const key = `raftlabs.challenge.${name}`;
      const isNewSolution = parent !== window && location.hash.startsWith(`#challenge=${name}&`);
      if (isNewSolution) localStorage.setItem(key, location.hash.slice(1));
      const fragment = localStorage.getItem(key);
      const link = section.querySelector(".solved");
      if (!fragment || !link) continue;
      link.setAttribute("href", `playground.html#${fragment}`);
      link.textContent = "✓ Solved";
    } catch {
      // The browser blocks storage, so nothing has been stored.
    }
  }
});
