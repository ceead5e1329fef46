// The behavior of an article's page: it sizes embedded scenarios, and marks the current section in the contents.

// The viewer reports its height. This listener is installed before any frame can load.
addEventListener("message", event => {
  const height = event.data?.viewerHeight;
  const frame = [...document.querySelectorAll("iframe")].find(frame => frame.contentWindow === event.source);
  if (frame && Number.isFinite(height) && height > 0) frame.style.height = `${Math.ceil(height)}px`;
});

addEventListener("DOMContentLoaded", () => {
  const contents = document.querySelector(".contents details");
  if (!(contents instanceof HTMLDetailsElement)) return;

  // The same width as in style.css: from here on, the contents are a sidebar.
  const isSidebar = matchMedia("(min-width: 1240px)");
  const unfold = () => { contents.open = isSidebar.matches; };
  isSidebar.addEventListener("change", unfold);
  unfold();

  const links = [...contents.querySelectorAll("a")];
  const headings = links.map(link => document.getElementById(decodeURIComponent(link.hash.slice(1))));
  const markCurrent = () => {
    const isPassed = headings.map(heading => heading !== null && heading.getBoundingClientRect().top < innerHeight / 4);
    const current = isPassed.lastIndexOf(true);
    links.forEach((link, place) => { link.ariaCurrent = place === current ? "location" : null; });
  };
  addEventListener("scroll", markCurrent, { passive: true });
  markCurrent();
});
