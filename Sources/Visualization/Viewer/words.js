// What happened, in words.

class Words {
  constructor(run) { this.run = run; }

  /** An event in a line. */
  event(event) {
    const [line] = event.lines;
    switch (line.is) {
      case "start": return `${line.by} starts`;
      case "crash": return `${line.by} crashes`;
      case "pause": return `${line.by} is paused`;
      case "receive": return this.receipt(line);
      case "timeout": return `${line.by}’s ${line.timer} timer runs out`;
      case "violation": return line.section ? `${line.property} (${line.section}) is broken` : line.property;
      case "event": case "call": case "return": case "note": return line.text;
      case "lose": return event.lines.length > 1 ? `${event.lines.length} messages are lost` : this.loss(line);
      default: return `${line.by ?? ""} ${this.effect(line) ?? ""}`.trim();
    }
  }

  receipt(line) {
    const message = this.run.messages.get(line.n);
    return message ? `${message.by} → ${line.by}: ${this.message(message)}` : line.text;
  }

  message(message) { return message.text + (message.term ? `, term ${message.term}` : ""); }

  /** An effect of an event, as it follows the server's name; null where a person need not know. */
  effect(line) {
    switch (line.is) {
      case "send": return `sends ${line.to}: ${this.message(line)}`;
      case "lose": return this.loss(line);
      case "arm": return `starts its ${line.timer} timer, until ${milliseconds(line.until)} ms`;
      case "disarm": return `stops its ${line.timer} timer`;
      case "sync": return "syncs its disk";
      case "apply": return `applies entry ${line.index}`;
      case "write": return line.text;
      case "effect": case "return": return line.text.replace(`${line.by} `, "");
      case "state": return this.change(line);
      default: return null;
    }
  }

  loss(line) {
    const message = this.run.messages.get(line.n);
    return message ? `${this.message(message)} ${message.by} → ${message.to} ${line.text}` : line.text;
  }

  change(line) {
    const parts = [];
    if (line.role) parts.push(`is ${line.role === "leader" ? "the" : "a"} ${line.role}`);
    if (line.term) parts.push(`is in term ${line.term}`);
    if (line.vote) parts.push(`votes for ${line.vote}`);
    if (line.commit) parts.push(`knows entries up to ${line.commit} as committed`);
    return parts.length ? parts.join(", ") : null;
  }
}
