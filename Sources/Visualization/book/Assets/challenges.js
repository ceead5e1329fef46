// Marks the challenges that have been solved in this browser. `Viewer/challenges/page.js` stores each solution's link.

// Unlike `load`, this event also fires when the Back button restores the page.
addEventListener("pageshow", () => {
  for (const section of document.querySelectorAll(".challenge")) {
    try {
      const fragment = localStorage.getItem(`raftlabs.challenge.${section.getAttribute("data-name")}`);
      const link = section.querySelector(".solved");
      if (!fragment || !link) continue;
      link.setAttribute("href", `playground.html#${fragment}`);
      link.textContent = "✓ Solved";
    } catch {
      // The browser blocks storage, so nothing has been stored.
    }
  }
});
