// Two runs side by side: the student's and the course's, on the same seed and the same script.

class Comparison {
  /** @param recordings one of each run: its title, and its lines. */
  constructor(recordings) {
    const runs = recordings.map(({ lines }) => new Run(lines));
    const element = document.querySelector(".viewer");
    const elements = [element, element.parentElement.insertBefore(element.cloneNode(true), element.nextSibling)];
    document.body.classList.add("comparison");
    this.difference = Comparison.firstDifference(runs);
    this.viewers = runs.map((run, place) => {
      elements[place].insertAdjacentHTML("afterbegin", `<h2>${escaped(recordings[place].title)}</h2>`);
      const viewer = new Viewer(run, elements[place]);
      viewer.announcesViolation = true;
      viewer.stage.setView("sequence");
      viewer.selects = number => this.follow(place, number);
      return viewer;
    });
    this.markDifference();
    document.querySelector("main > header").insertAdjacentHTML("beforeend", `<p>${this.words(runs)}</p>`);
    if (!linkEvents(this.viewers[0])) this.viewers[0].select(this.difference ?? 0);
  }

  /** The number of the first event that is not the same in both runs, or null. */
  static firstDifference([one, other]) {
    const text = event => event && JSON.stringify(event.lines);
    const count = Math.max(one.events.length, other.events.length);
    for (let number = 0; number < count; number += 1)
      if (text(one.events[number]) !== text(other.events[number])) return Math.min(number, one.events.length - 1);
    return null;
  }

  /** Marks the first event that differs, and the effects that it has in one run only. */
  markDifference() {
    if (this.difference === null) return;
    const effects = this.viewers.map(({ run, panel }) => panel.effects(run.events[this.difference]));
    this.viewers.forEach(({ run, panel }, place) => {
      run.departure = this.difference;
      panel.isRemarkable = (event, words) => event.number === this.difference && !effects[1 - place].includes(words);
    });
  }

  /** What is the same, and what is not. */
  words(runs) {
    if (this.difference === null) return "The runs are identical.";
    const events = runs.map(run => run.events[this.difference]);
    const [one, other] = events.map(event => event && JSON.stringify(event.lines[0]));
    const change = one === other
      ? `Then ${events[0].by} handles the same event differently`
      : "Then different events occur";
    const moment = runs[0].showsSteps ? `event ${runs[0].label(events[0])}` : `${runs[0].label(events[0])} ms`;
    return `The runs are identical until <a href="#event=${this.difference}">${moment}</a>. `
      + `${change}. This is not necessarily a bug, because the paper leaves some choices open.`;
  }

  /** Shows the same event in the other run; where the runs differ, the last one that is not later. */
  follow(place, number) {
    if (this.isFollowing) return;
    this.isFollowing = true;
    const [one, other] = [this.viewers[place], this.viewers[1 - place]];
    const isSame = this.difference === null || number <= this.difference;
    other.select(isSame ? number : other.run.latestAt(one.run.events[number].at, other.run.events.length - 1));
    this.isFollowing = false;
  }
}
