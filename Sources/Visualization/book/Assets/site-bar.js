// The behavior of the bar that `SiteBar.swift` renders: the menu of lessons and the search box.
// The block keeps these names out of the global scope, which the viewer's scripts share.
{
  /** The number of results that are added to the list at a time. */
  const batchSize = 20;
  const bar = /** @type {HTMLElement} */ (document.querySelector(".site-bar"));
  const menu = /** @type {HTMLDetailsElement} */ (bar.querySelector(".site-lessons"));
  const search = /** @type {HTMLElement} */ (bar.querySelector(".site-search"));
  const input = /** @type {HTMLInputElement} */ (search.querySelector("input"));
  const list = /** @type {HTMLElement} */ (search.querySelector("[role=listbox]"));
  const status = /** @type {HTMLElement} */ (search.querySelector("[role=status]"));

  /** The search, which is loaded on first use. @type {Promise<SiteSearch> | undefined} */
  let loading;
  /** @type {SearchEntry[]} */
  let results = [];
  /** The words to highlight. @type {SearchWord[]} */
  let words = [];
  /** The position of the result that Enter opens. */
  let selected = 0;

  /** @param {string | undefined} src */
  const loadScript = src => new Promise((onload, onerror) => {
    document.head.append(Object.assign(document.createElement("script"), { src, onload, onerror }));
  });

  const load = async () => {
    /** @type {SearchPage[]} */
    let pages = [];
    addEventListener("search-index", event => { pages = /** @type {CustomEvent} */ (event).detail; }, { once: true });
    await Promise.all([input.dataset.index, "search-word.js", "site-search.js"].map(loadScript));
    return new SiteSearch(pages);
  };

  /**
   * Returns an element with the text, in which the query's words are marked.
   * @param {string} tag
   * @param {string} text
   */
  const highlighted = (tag, text) => {
    const element = document.createElement(tag);
    let done = 0;
    for (const { start, end } of words.flatMap(word => word.find(text)).sort((one, other) => one.start - other.start)) {
      if (start < done) continue;
      const mark = Object.assign(document.createElement("mark"), { textContent: text.slice(start, end) });
      element.append(text.slice(done, start), mark);
      done = end;
    }
    element.append(text.slice(done));
    return element;
  };

  const listMore = () => {
    const batch = results.slice(list.children.length, list.children.length + batchSize);
    for (const entry of batch) {
      const { address, titleAddress, title, context, isSpoiler } = entry;
      const place = list.children.length;
      const isAboutTitle = words.some(word => word.count(title) > 0);
      const link = Object.assign(document.createElement("a"), {
        href: isAboutTitle ? titleAddress : address, id: `site-result-${place}`, role: "option", tabIndex: -1,
        ariaPosInSet: place + 1, ariaSetSize: results.length,
      });
      const source = highlighted("small", context);
      if (isSpoiler) source.prepend(highlighted("strong", "Spoiler: reference solution"), " ");
      link.append(highlighted("b", title), " ", source, " ", highlighted("span", SiteSearch.excerpt(entry, words)));
      list.append(link);
    }
  };

  /** @param {number} place */
  const select = place => {
    selected = Math.max(0, Math.min(place, results.length - 1));
    if (selected >= list.children.length) listMore();
    [...list.children].forEach((result, other) => { result.ariaSelected = String(other === selected); });
    if (results.length === 0) input.removeAttribute("aria-activedescendant");
    else input.setAttribute("aria-activedescendant", list.children[selected].id);
  };

  /** @param {SearchEntry[]} entries @param {string} message */
  const present = (entries, message) => {
    results = entries;
    list.replaceChildren();
    list.scrollTop = 0;
    list.hidden = entries.length === 0;
    input.ariaExpanded = String(!list.hidden);
    status.textContent = message;
    select(0);
  };

  const dismiss = () => present([], "");

  const update = async () => {
    const query = input.value;
    const engine = await (loading ??= load()).catch(() => null);
    // Keys that are already waiting go first, and make this query obsolete.
    await new Promise(resolve => setTimeout(resolve));
    if (query !== input.value) return;
    if (query.trim() === "" || document.activeElement !== input) return dismiss();
    if (engine === null) return present([], "The search index could not be loaded.");
    const found = engine.find(query);
    const count = found.entries.length;
    if (count === 0) return present([], "No results");
    words = found.words;
    const limit = found.isComplete ? "" : " with some of the words";
    present(found.entries, `${count} ${count === 1 ? "result" : "results"}${limit}`);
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
  list.addEventListener("scroll", () => {
    if (list.scrollTop + 2 * list.clientHeight > list.scrollHeight) listMore();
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
