// Predictions: a run stops before an event, and the reader says what the server will do. Questions, answers and
// explanations are made from the run itself.

/** How many questions a quiz has at most, and among how many events they are looked for. */
const [questionsOfQuiz, eventsOfQuiz] = [8, 600];

/** A question about what a server does with a message. */
class Question {
  constructor(event, text, answers, right, why) { Object.assign(this, { event, text, answers, right, why }); }

  /**
   * Whether a run is about elections or replication, which is all that the questions cover. The answers are what the
   * servers did, so faulty servers would teach wrong ones.
   * @param {Run} run
   * @returns {boolean}
   */
  static suits({ presentation, violation, latest }) {
    const isOfLaterLesson = server => server.voters || server.base[0] > 0 || server.hasWritten;
    return !violation && !presentation.serverName && presentation.groups.length < 2
      && (presentation.shows("votes") || presentation.shows("progress"))
      && ![...latest.servers.values()].some(isOfLaterLesson);
  }

  /** A few questions that the events of a run lead to, with as many different answers as there are. */
  static some(run) {
    const isTelling = message => message && message.fields.entries !== 0;
    const events = run.events.filter(event => isTelling(Question.message(event, run)));
    const stride = Math.ceil(events.length / eventsOfQuiz);
    const questions = events.filter((_, place) => place % stride === 0)
      .map(event => Question.about(event, run)).filter(Boolean);
    const asked = new Map();
    // Of each kind, the latest questions come first, because a run's beginning is the same in most scenarios.
    for (const question of [...questions].reverse()) {
      const about = Number.isNaN(Number(question.right)) ? question.answers[0] : "an index";
      const kind = question.leaderOfOlderEntry ?? `${about} ${question.answers.indexOf(question.right)}`;
      question.rank = asked.get(kind) ?? 0;
      asked.set(kind, question.rank + 1);
      // Few runs have this case, and it is the hardest one, so it is never left out.
      if (question.leaderOfOlderEntry && question.rank === 0) question.rank = -1;
    }
    return questions.sort((one, other) => one.rank - other.rank).slice(0, questionsOfQuiz)
      .sort((one, other) => one.event.number - other.event.number);
  }

  static message(event, run) {
    const [line] = event.lines;
    return line.is === "receive" && run.servers.includes(event.by) ? run.messages.get(line.n) : null;
  }

  /** The question about an event, or null if there is nothing to predict. */
  static about(event, run) {
    const message = Question.message(event, run);
    const reply = event.lines.find(line => line.is === "send" && line.to === message.by);
    const [before, after] = [event.number - 1, event.number]
      .map(number => run.worldAfter(number).servers.get(event.by));
    if (message.kind === "RequestVote" && reply?.kind === "RequestVoteReply")
      return Question.vote(event, message, reply, before);
    if (message.kind === "RequestVoteReply" && !message.refusal && before.role === "candidate")
      return Question.election(event, message, before, after, run.servers.length);
    if (message.kind === "AppendEntries" && reply?.kind === "AppendEntriesReply" && reply.term === message.term)
      return Question.consistency(event, message, reply, before);
    const breaksRule = after.commit > before.commit && after.termAt(after.commit) !== after.term;
    const isOpen = before.role === "leader" && before.commit < before.lastIndex && !breaksRule;
    if (message.kind === "AppendEntriesReply" && !message.refusal && isOpen)
      return Question.commitment(event, message, before, after, run.servers);
    return null;
  }

  static vote(event, { by, term, fields }, reply, voter) {
    const { lastLogTerm: candidateTerm, lastLogIndex: candidateIndex } = fields;
    const [lastTerm, lastIndex] = voter.lastPosition;
    const isBehind = candidateTerm < lastTerm || (candidateTerm === lastTerm && candidateIndex < lastIndex);
    const vote = term === voter.term && voter.vote ? `has already voted for ${voter.vote}` : "has not voted";
    const why = term < voter.term
      ? `${voter.name} is in term ${voter.term}, so it refuses requests from older terms (§5.1).`
      : `${voter.name} ${vote} in term ${term} (§5.2). ${by}’s log ends at ${candidateTerm}.${candidateIndex} and `
        + `${voter.name}’s ends at ${lastTerm}.${lastIndex}, so ${by}’s log is ${isBehind ? "less" : "at least as"} `
        + "up-to-date (§5.4.1).";
    return new Question(event, `${by} asks ${voter.name} for its vote in term ${term}. What does ${voter.name} reply?`,
      ["vote granted", "vote refused"], reply.refusal ? "vote refused" : "vote granted", why);
  }

  static election(event, { by, term }, before, after, count) {
    const votes = term === before.term ? new Set([...before.votes, by]) : before.votes;
    return new Question(event,
      `${before.name} is a candidate in term ${before.term} and receives ${by}’s vote for term ${term}. What is `
      + `${before.name}’s role now?`,
      ["candidate", "leader"], after.role,
      `It has received votes from ${[...votes].join(", ")} and needs a majority of ${count} servers (§5.2).`);
  }

  static consistency(event, { by, fields }, reply, follower) {
    const { prevLogTerm: term, prevLogIndex: index } = fields;
    const holds = index === 0 ? "Every log matches at its start" : follower.termAt(index) === term
      ? `${follower.name}’s log contains that entry` : `${follower.name}’s log does not contain that entry`;
    const answers = ["it passes", "it fails"];
    const place = index === 0 ? "at the start of the log" : `after entry ${index} from term ${term}`;
    return new Question(event,
      `${by} sends ${follower.name} an entry to append ${place}. Does ${follower.name}’s consistency check pass?`,
      answers, answers[reply.refusal ? 1 : 0], `${holds} (§5.3).`);
  }

  /** The highest index from an earlier term that a leader knows a quorum to store and has not committed, if any. */
  static olderOnQuorum({ name, followers, commit, term, entries, base }, servers) {
    const matches = new Map([[name, Infinity], ...followers.map(([follower, match]) => [follower, match])]);
    return [...matches.values()].sort((one, other) => other - one).find(index =>
      index > commit && entries[index - base[0] - 1]?.[0] < term
      && isMajority(servers, voter => matches.get(voter) >= index));
  }

  static commitment(event, { by, fields }, before, after, servers) {
    const older = Question.olderOnQuorum(after, servers);
    const copies = after.followers.map(([name, matchIndex]) => `${name} = ${matchIndex}`).join(", ");
    const answers = new Set([before.commit, before.commit + 1, after.commit, before.lastIndex, older ?? after.commit]);
    const question = new Question(event,
      `${by} replies to ${before.name}, the leader of term ${before.term}, that its log matches through index `
      + `${fields.matchIndex}. What is ${before.name}’s commit index now?`,
      [...answers].sort((one, other) => one - other).map(String), String(after.commit),
      `${before.name}’s log ends at index ${before.lastIndex}, and its matchIndex values are ${copies}. `
      + (older ? `${before.name} knows that a majority stores index ${older}, but that entry is from term `
        + `${after.termAt(older)}, so ${before.name} cannot tell from counting whether it is committed. ` : "")
      + "A leader advances its commit index once it knows that a majority stores an entry from its own term. That "
      + "covers all earlier entries too (§5.3, §5.4.2).");
    return Object.assign(question, { leaderOfOlderEntry: older && `${after.name} ${after.term}` });
  }
}

class Quiz {
  /** Asks some questions about the run that a viewer shows. */
  constructor(viewer) {
    const { panel, run } = viewer;
    Object.assign(this, { viewer, run, selected: viewer.selected });
    Object.assign(this, { questions: Question.some(run), place: 0, right: 0, answer: null });
    viewer.element.classList.add("quizzing");
    this.ofPanel = { introduction: panel.introduction };
    Object.assign(panel, { introduction: () => this.words() });
    this.show();
  }

  get question() { return this.questions[this.place]; }

  /** Shows the run up to the event that the question is about, and this event, too, once it is answered. */
  show() {
    const { question, answer, run } = this;
    this.viewer.open(question ? run.until(question.event.number + (answer === null ? 0 : 1)) : run);
    this.viewer.last();
  }

  words() {
    const { question, answer, questions, place, right } = this;
    if (!question) {
      const [title, words] = questions.length
        ? [`${right} of ${questions.length} correct`, "There are no more questions about this run."]
        : ["Nothing to predict yet", "Go on until a leader has been elected, then try again."];
      const end = Quiz.button("end", "Back to the run");
      return `<section class="story"><h2>${title}</h2><p>${words}</p>${end}</section>`;
    }
    const answers = question.answers.map(text => {
      const mark = answer === null ? "" : text === question.right ? " ✓" : text === answer ? " ✗" : "";
      return Quiz.button(text, text + mark, answer !== null);
    });
    const explanation = answer === null ? "" : `<p>${escaped(question.why)}</p>${Quiz.button("next", "Continue")}`;
    return `<section class="story"><h2>Earlier in this run: what happens next? `
      + `<span>${place + 1} of ${questions.length}</span></h2>`
      + `<p>${escaped(question.text)}</p>${answers.join(" ")}${explanation}</section>`;
  }

  static button(answer, words, isDisabled = false) {
    return `<button data-answer="${escaped(answer)}"${isDisabled ? " disabled" : ""}>${escaped(words)}</button>`;
  }

  /** Takes the click on one of the buttons. */
  take(text) {
    if (text === "end") return this.end();
    if (text === "next") Object.assign(this, { place: this.place + 1, answer: null });
    else {
      this.answer = text;
      if (text === this.question.right) this.right += 1;
    }
    this.show();
  }

  end() {
    Object.assign(this.viewer.panel, this.ofPanel);
    this.viewer.quizNow = null;
    this.viewer.element.classList.remove("quizzing");
    this.viewer.open(this.run);
    this.viewer.select(this.selected);
  }
}
