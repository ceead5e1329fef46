// A story: words, and what the servers are asked for between them. See Notes/stories.

class Story {
  constructor(text) {
    const [, lesson, servers, seed] = text.match(/Lesson (\d+), (\d+) servers?, seed (\d+)/).map(Number);
    Object.assign(this, { lesson, servers, seed, title: text.match(/^# (.*)/)[1], parts: [], orders: [] });
    const [first, ...rest] = text.slice(text.indexOf("\n\n") + 1).split(/^```$/m);
    const words = [first.slice(first.indexOf("\n\n", 1)), ...rest.filter((_, place) => place % 2 === 1)];
    const blocks = rest.filter((_, place) => place % 2 === 0);
    words.forEach((paragraphs, place) => {
      this.parts.push({ paragraphs: Story.paragraphs(paragraphs), after: this.orders.length });
      const orders = blocks[place]?.split("\n").filter(line => line.startsWith("> ")) ?? [];
      this.orders.push(...orders.map(line => line.slice(2)));
    });
  }

  static paragraphs(text) {
    return text.trim().split("\n\n").filter(Boolean).map(paragraph => paragraph.replaceAll("\n", " "));
  }

  /** How many orders of the story a run has followed, or null if it went its own way before the end. */
  place(run) {
    let place = 0;
    for (const { order, times } of run.orders) {
      for (let time = 0; time < times; time += 1) {
        if (place === this.orders.length) return place;
        if (this.orders[place] !== order) return null;
        place += 1;
      }
    }
    return place;
  }

  /** What a reader is told before the next order. */
  wordsAt(place) { return this.parts.findLast(part => part.after <= place).paragraphs; }
}
