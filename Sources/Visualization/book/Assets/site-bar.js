// The behavior of the bar that `SiteBar.swift` renders: the menu of lessons and the search box.
// The block keeps these names out of the global scope, which the viewer's scripts share.
{
  /** @typedef {[title: string, context: string, address: string]} SearchEntry */

  const maxResults = 10;
  const bar = /** @type {HTMLElement} */ (document.querySelector(".site-bar"));
  const menu = /** @type {HTMLDetailsElement} */ (bar.querySelector(".site-lessons"));
  const search = /** @type {HTMLElement} */ (bar.querySelector(".site-search"));
  const input = /** @type {HTMLInputElement} */ (search.querySelector("input"));
  const list = /** @type {HTMLElement} */ (search.querySelector("[role=listbox]"));
  const status = /** @type {HTMLElement} */ (search.querySelector("[role=status]"));

  /** The index, which is loaded on first use. @type {Promise<SearchEntry[]> | undefined} */
  let index;
  /** The position of the result that Enter opens. */
  let selected = 0;

  /** @returns {Promise<SearchEntry[]>} */
  const loadIndex = () => index ??= new Promise((resolve, reject) => {
    addEventListener("search-index", event => resolve(/** @type {CustomEvent} */ (event).detail), { once: true });
    const script = Object.assign(document.createElement("script"), { src: input.dataset.index, onerror: reject });
    document.head.append(script);
  });

  /**
   * Rates how well an entry matches a query. Lower is better, and Infinity means that it does not match.
   * @param {SearchEntry} entry
   * @param {string[]} words the query's words in lowercase
   */
  const rank = ([title, context], words) => {
    const [text, query] = [title.toLowerCase(), words.join(" ")];
    if (text === query) return 0;
    if (text.startsWith(query)) return 1;
    if (words.every(word => text.includes(word))) return 2;
    // The context can narrow a match, as in "receive log.swift".
    const whole = `${text} ${context.toLowerCase()}`;
    return words.some(word => text.includes(word)) && words.every(word => whole.includes(word)) ? 3 : Infinity;
  };

  /** @param {SearchEntry} entry @param {number} place */
  const result = ([title, context, address], place) => {
    const link = Object.assign(document.createElement("a"), {
      href: address, id: `site-result-${place}`, role: "option", tabIndex: -1,
    });
    link.append(title, " ", Object.assign(document.createElement("small"), { textContent: context }));
    return link;
  };

  /** @param {number} place */
  const select = place => {
    const results = [...list.children];
    selected = results.length === 0 ? 0 : (place + results.length) % results.length;
    results.forEach((result, other) => { result.ariaSelected = String(other === selected); });
    if (results.length === 0) input.removeAttribute("aria-activedescendant");
    else input.setAttribute("aria-activedescendant", results[selected].id);
  };

  /** @param {SearchEntry[]} entries @param {string} message */
  const present = (entries, message) => {
    list.replaceChildren(...entries.map(result));
    list.hidden = entries.length === 0;
    input.ariaExpanded = String(!list.hidden);
    status.textContent = message;
    select(0);
  };

  const dismiss = () => present([], "");

  const update = async () => {
    const entries = await loadIndex().catch(() => null);
    const words = input.value.toLowerCase().split(/\s+/).filter(word => word !== "");
    if (words.length === 0 || document.activeElement !== input) return dismiss();
    if (entries === null) return present([], "The search index could not be loaded.");
    const matches = entries.map(entry => ({ entry, rank: rank(entry, words) })).filter(match => match.rank < Infinity)
      .sort((one, other) => one.rank - other.rank).map(match => match.entry);
    const count = matches.length > maxResults ? `The best ${maxResults} of ${matches.length}` : matches.length;
    const message = `${count} ${matches.length === 1 ? "result" : "results"}`;
    present(matches.slice(0, maxResults), matches.length > 0 ? message : `Nothing matches “${input.value.trim()}”.`);
  };

  input.addEventListener("focus", update);
  input.addEventListener("input", update);
  input.addEventListener("blur", dismiss);
  input.addEventListener("keydown", event => {
    if (event.isComposing) return;
    if (event.key === "Enter") list.querySelectorAll("a")[selected]?.click();
    if (event.key === "Escape") dismiss();
    if (event.key !== "ArrowDown" && event.key !== "ArrowUp") return;
    event.preventDefault();
    select(selected + (event.key === "ArrowDown" ? 1 : -1));
    list.children[selected]?.scrollIntoView({ block: "nearest" });
  });
  // The input keeps the focus while a result is clicked. Otherwise the results would vanish before the click ends.
  list.addEventListener("mousedown", event => event.preventDefault());
  list.addEventListener("click", () => setTimeout(() => input.blur()));

  bar.addEventListener("keydown", event => {
    // Keys that are pressed in the bar are not shortcuts for the rest of the page.
    event.stopPropagation();
    if (event.key !== "Escape" || !menu.open) return;
    menu.open = false;
    menu.querySelector("summary")?.focus();
  });
  for (const type of ["pointerdown", "focusin"]) {
    addEventListener(type, event => { menu.open &&= event.composedPath().includes(menu); });
  }
}
