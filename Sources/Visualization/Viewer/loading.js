// Shows how much of a large page has arrived. This script precedes the page's data, which the browser appends to its
// element as it arrives. `main.js` removes the indicator when the run is shown.

{
  const bar = /** @type {HTMLProgressElement} */ (document.querySelector(".loading progress"));
  const timer = setInterval(() => {
    const data = document.querySelector("script[type='application/json']");
    bar.value = [...data?.childNodes ?? []].reduce((sum, text) => sum + (text.nodeValue?.length ?? 0), 0);
    if (!bar.isConnected) clearInterval(timer);
  }, 200);
}
