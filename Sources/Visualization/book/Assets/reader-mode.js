// Reader's mode, in which solutions are unfolded. The browser remembers it, and an address with `?reader` selects it.
// The style sheet and the viewer look for the class `reader` on the root element.
{
  const key = "raftlabs.reader";
  const root = document.documentElement;

  /** @returns {boolean} */
  const isRemembered = () => {
    try {
      return localStorage.getItem(key) !== null;
    } catch {
      return false;
    }
  };

  /** @param {boolean} isOn */
  const select = isOn => {
    root.classList.toggle("reader", isOn);
    try {
      if (isOn) localStorage.setItem(key, "on");
      else localStorage.removeItem(key);
      // Otherwise, reloading the page would select the mode again.
      if (location.search) history.replaceState(null, "", location.pathname + location.hash);
    } catch {
      // A browser may deny access to its storage. The mode then lasts for this page.
    }
  };

  const updatePage = () => {
    const isOn = root.classList.contains("reader");
    for (const fold of document.querySelectorAll("details")) if (fold.matches(".solution[id]")) fold.open = isOn;
    for (const button of document.querySelectorAll("[data-reader-mode]")) button.ariaPressed = String(isOn);
  };

  /** @param {() => void} change Changes the layout of the whole page. */
  const keepingPlace = change => {
    const blocks = [...document.querySelectorAll("main > *")];
    const anchor = blocks.find(block => block.getBoundingClientRect().bottom > innerHeight / 4);
    const top = Math.max(0, anchor?.getBoundingClientRect().top ?? 0);
    change();
    if (anchor) scrollBy(0, anchor.getBoundingClientRect().top - top);
  };

  if (new URLSearchParams(location.search).has("reader")) select(true);
  else root.classList.toggle("reader", isRemembered());

  addEventListener("DOMContentLoaded", () => {
    for (const button of document.querySelectorAll("button")) {
      if (!button.matches("[data-reader-mode]")) continue;
      button.hidden = false;
      button.addEventListener("click", () => {
        keepingPlace(() => {
          select(!root.classList.contains("reader"));
          updatePage();
        });
      });
    }
    if (!root.classList.contains("reader")) return;
    updatePage();
    // Unfolding has moved the target. When the reader returns to a page, the browser restores the position instead.
    const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
    if (navigation?.type === "navigate") document.querySelector(":target")?.scrollIntoView();
  });
}
