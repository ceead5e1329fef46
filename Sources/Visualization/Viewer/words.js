// What happened, in words.

class Words {
  constructor(run) { this.run = run; }

  /** Describes a playground command for the button that executes it. Unknown commands are returned unchanged. */
  static command(text, presentation) {
    const [verb, target, ...rest] = text.trim().split(/ +/);
    const value = rest.join(" ");
    const message = value ? `${target}’s message to ${value}` : `message ${target}`;
    const messages = target === "all" ? "all messages" : message;
    const are = target === "all" ? "are" : "is";
    switch (verb) {
      case "step": return "one more event";
      case "run": return `run for ${target} ms`;
      case "start": return target === "all" ? "all servers start" : `${target} starts`;
      case "crash":
        if (!value) return `${target} crashes`;
        if (value === "0") return `${target} is set to crash before its next effect`;
        return `${target} is set to crash after ${value} more effect${value === "1" ? "" : "s"}`;
      case "pause": return `${target} is paused`;
      case "fire": return `${target}’s ${value} timer expires`;
      case "deliver": return `${messages} ${are} delivered`;
      case "copy": return `a copy of ${messages} is delivered`;
      case "lose": return `${messages} ${are} lost`;
      case "isolate": return `${target} is isolated`;
      case "connect": return `${target} is reconnected`;
      case "partition": case "split": return "the network is partitioned";
      case "cut": return `the link between ${target} and ${value} is cut`;
      case "restore": return `the link between ${target} and ${value} is restored`;
      case "heal": return "the network heals";
      default: {
        const sentence = presentation?.commands.get(verb);
        return sentence ? Presentation.filled(sentence, { target, value }) : text;
      }
    }
  }

  /** An event in a line, with what the test did to bring it about. */
  event(event) {
    const { is, remark = "" } = event.lines[0];
    return this.plainEvent(event) + (is === "lose" ? "" : remark);
  }

  plainEvent(event) {
    const [line] = event.lines;
    switch (line.is) {
      case "start": return `${line.by} starts`;
      case "crash": return `${line.by} crashes`;
      case "pause": return `${line.by} is paused`;
      case "receive": return this.receipt(line);
      case "timeout": return `${line.by}’s ${line.timer} timer expires`;
      case "violation": return line.section ? `${line.property} (${line.section}) is violated` : line.property;
      case "event": case "call": case "return": case "note": return line.text;
      case "lose":
        if (event.lines.length === 1) return this.loss(line);
        return `${event.lines.length} messages are ${event.lines.every(loss => loss.remark) ? "dropped" + line.remark : "lost"}`;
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
      case "send": return `sends to ${line.to}: ${this.message(line)}`;
      case "lose": return this.loss(line);
      case "arm": return `arms its ${line.timer} timer to expire at ${milliseconds(line.until)} ms`;
      case "disarm": return `cancels its ${line.timer} timer`;
      case "sync": return "syncs its disk";
      case "apply": return `applies entry ${line.index}`;
      case "write": return line.text;
      case "effect": case "return": return line.text;
      case "state": return this.change(line);
      default: return null;
    }
  }

  loss(line) {
    const message = this.run.messages.get(line.n);
    const text = line.text + (line.remark ?? "");
    return message ? `${message.by}’s message to ${message.to} (${this.message(message)}) ${text}` : text;
  }

  change(line) {
    const parts = [];
    const { serverName, termName, captions } = this.run.presentation;
    if (line.role && !serverName) parts.push(`is ${line.role === "leader" ? "the" : "a"} ${line.role}`);
    if (line.term) parts.push(`is in ${termName} ${line.term}`);
    if (line.vote) parts.push(`votes for ${line.vote}`);
    if (line.commit) parts.push(`has ${captions.commitIndex} index ${line.commit}`);
    return parts.length ? parts.join(", ") : null;
  }
}
