// A click on a line is an answer. What was found is remembered by the browser.
const tries = 3;
const hunts = [...document.querySelectorAll(".hunt")];
const key = location.pathname;
const found = new Set(JSON.parse(localStorage.getItem(key) ?? "[]"));

const show = () => {
  const score = hunts.filter(hunt => hunt.classList.toggle("found", found.has(hunt.dataset.bug))).length;
  document.querySelector("#score").textContent = score ? `Found ${score} of ${hunts.length}.` : "";
};

hunts.forEach(hunt => {
  const [first, last] = [Number(hunt.dataset.first), Number(hunt.dataset.last)];
  const lines = [...hunt.querySelectorAll(".lines li")];
  const [verdict, answer] = [hunt.querySelector(".verdict"), hunt.querySelector(".answer")];
  const faulty = lines.slice(first - 1, last);
  let left = tries;
  const tell = (line, words) => {
    verdict.textContent = words;
    line.append(Object.assign(document.createElement("p"), { className: "feedback", textContent: words }));
  };
  const end = (line, words) => {
    left = 0;
    tell(line, words);
    line.append(answer);
    answer.hidden = false;
    faulty.forEach(line => line.classList.add("right"));
  };
  // The bug can be several screens away from the last guess.
  const reveal = () => {
    end(faulty.at(-1), "No tries left. The bug is in the highlighted code.");
    faulty[0].focus({ preventScroll: true });
    faulty[0].scrollIntoView();
  };
  const guess = (line, number) => {
    if (left === 0 || line.classList.contains("wrong")) return;
    left -= 1;
    // Where something is missing, either side of the gap is right.
    if (number + 1 >= first - 1 && number + 1 <= last + 1) {
      found.add(hunt.dataset.bug);
      localStorage.setItem(key, JSON.stringify([...found]));
      show();
      return end(line, "Correct.");
    }
    line.classList.add("wrong");
    if (left === 0) return reveal();
    const side = number + 1 < first ? "below" : "above";
    tell(line, `The bug is ${side} that line. You have ${left} ${left === 1 ? "try" : "tries"} left.`);
  };
  lines.forEach((line, number) => {
    line.tabIndex = number === 0 ? 0 : -1;
    line.addEventListener("focus", () => lines.forEach(other => { other.tabIndex = other === line ? 0 : -1; }));
    line.addEventListener("click", () => guess(line, number));
    line.addEventListener("keydown", event => {
      if (event.key === "Enter") line.click();
      const next = { ArrowUp: number - 1, ArrowDown: number + 1, Home: 0, End: lines.length - 1 }[event.key];
      if (!lines[next]) return;
      event.preventDefault();
      lines[next].focus();
    });
  });
});
show();
