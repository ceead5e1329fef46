// The behavior of the folds that `Fold.swift` renders: a link opens those around its target, and a button opens many.
{
  /** @param {string} hash */
  const elementAt = hash => [...document.querySelectorAll("[id]")].find(({ id }) => `#${encodeURI(id)}` === hash);

  /**
   * A passage of code has its line number in its ID, which an edit can change. The nearest passage stands in.
   * @param {string} hash
   * @returns {Element | undefined}
   */
  const passageNear = hash => {
    const [, file, line] = hash.match(/^#(.*\.swift-)(\d+)$/) ?? [];
    const distance = (/** @type {Element} */ { id }) => Math.abs(Number(id.slice(file.length)) - Number(line));
    return [...document.querySelectorAll("[id]")].filter(({ id }) => file && id.startsWith(file))
      .sort((one, other) => distance(one) - distance(other))[0];
  };

  /** Opens the folds around the element that the address names, and scrolls to it if the browser could not. */
  const revealTarget = () => {
    const exact = elementAt(location.hash);
    // Paragraphs are numbered within their section, so an edit can remove a paragraph's ID. Its section stands in.
    const target = exact ?? elementAt(location.hash.replace(/-p\d+$/, "")) ?? passageNear(location.hash);
    if (!target) return;
    const folds = [...document.querySelectorAll("details")].filter(fold => !fold.open && fold.contains(target));
    for (const fold of folds) fold.open = true;
    if (folds.length > 0 || !exact) target.scrollIntoView();
  };

  /** @param {HTMLButtonElement} button */
  const connect = button => {
    const folds = [...document.querySelectorAll("details")].filter(fold => fold.matches(button.dataset.folds ?? ""));
    const verb = /** @type {HTMLElement} */ (button.firstElementChild);
    const areOpen = () => folds.every(fold => fold.open);
    for (const fold of folds) {
      fold.addEventListener("toggle", () => { verb.textContent = areOpen() ? "Fold" : "Unfold"; });
    }
    button.addEventListener("click", () => {
      const open = !areOpen();
      for (const fold of folds) fold.open = open;
    });
    button.hidden = folds.length === 0;
  };

  addEventListener("DOMContentLoaded", () => {
    for (const button of document.querySelectorAll("button")) if (button.dataset.folds) connect(button);
    revealTarget();
  });
  addEventListener("hashchange", revealTarget);
  // A link to the current address causes no hashchange, but the reader may have folded its target since.
  addEventListener("click", ({ target }) => {
    if (target instanceof Element && target.closest("a")?.href === location.href) revealTarget();
  }, { capture: true });
}
