import Vocabulary
import Wire

/// Sample values of every type that has a binary encoding, with all fields populated.
enum SampleValues {
  static let joint = Configuration(groups: [[1, 2, 3], [3, 64]], learners: [7])
  static let maxPosition = LogPosition(term: Term(.max), index: Index(.max))
  static let entries = [
    Entry(term: 1, .noop), Entry(term: 2, .command([1, 2, 3])), Entry(term: 3, .configuration(joint)),
  ]
  static let snapshot = Snapshot(
    SnapshotMetadata(last: LogPosition(term: 2, index: 9), configuration: joint), data: [7, 8])

  static let messages: [Message] = [
    .requestVote(RequestVote(term: 3, last: maxPosition)), .requestVoteReply(RequestVote.Reply(term: 3, granted: true)),
    .appendEntries(AppendEntries(term: 4, number: 17, previous: maxPosition, entries: entries, commitIndex: 5)),
    .appendEntriesReply(AppendEntries.Reply(term: 4, number: 17, outcome: .matched(through: 8))),
    .appendEntriesReply(AppendEntries.Reply(term: 4, outcome: .conflict(at: maxPosition, hint: .origin))),
    .appendEntriesReply(AppendEntries.Reply(term: 4, outcome: .refused)),
    .installSnapshot(
      InstallSnapshot(term: 5, snapshot: snapshot.metadata, offset: 16, data: [1, 2], isLast: false)),
    .installSnapshotReply(InstallSnapshot.Reply(term: 5, outcome: .received(last: maxPosition, bytes: 18))),
    .installSnapshotReply(InstallSnapshot.Reply(term: 5, outcome: .installed(through: 9))),
    .installSnapshotReply(InstallSnapshot.Reply(term: 5, outcome: .refused)),
    .preVote(PreVote(term: 4, number: 2, last: maxPosition)),
    .preVoteReply(PreVote.Reply(term: 4, number: 2, granted: false)),
    .timeoutNow(TimeoutNow(term: 4)), .requestVoteInTransfer(RequestVote(term: 5, last: maxPosition)),
    .confirmLeadership(ConfirmLeadership(term: 6, round: 3)),
    .confirmLeadershipReply(ConfirmLeadership.Reply(term: 6, round: 3)),
    .readIndex(ReadIndex(term: 6, read: ReadID(client: 1000, number: .max))),
    .readIndexReply(ReadIndex.Reply(term: 6, read: ReadID(client: 1, number: 2), index: 9)),
  ]

  static let answers: [Response.Answer] = [
    .opened(3), .done([1]), .resultNotKept, .redirected(to: nil), .redirected(to: 2), .refused("why: ü"), .busy,
    .expired,
  ]

  static let effects: [Effect] =
    messages.map { .send($0, to: 64) }
    + answers.map { .respond(Response(to: 9, $0, members: [1, 2], asOf: 4), to: 1000) } + [
      .arm(.election, .milliseconds(150) ... .milliseconds(300)), .disarm(.heartbeat), .apply(entries[1], at: 8),
      .write(.bytes([1, 2], of: "journal", at: 8)), .write(.cut("journal", to: 3)),
      .write(.rename("journal.new", to: "journal")), .write(.remove("journal")), .sync, .restore(snapshot),
      // `.announce` reports the outcome of a membership change.
      .takeSnapshot(through: 4), .announce(.done(joint)), .announce(.notCaughtUp([4])), .announce(.undecided),
      .reportTransfer(.steppedDown(for: 2)), .reportTransfer(.givenUp(3)),
    ]

  static let states = [
    PersistentState(), PersistentState(term: 9, vote: 3, snapshot: snapshot, entries: entries),
  ]

  static let settings = [
    Settings(),
    Settings(
      election: ElectionSettings(timeout: .seconds(1) ... .seconds(2), heartbeatInterval: .microseconds(7)),
      snapshots: SnapshotSettings(interval: nil, chunkSize: 16),
      membership: MembershipSettings(method: .singleServer, rounds: 3, timeoutHeartbeats: 4),
      service: ServiceSettings(sessions: SessionLimits(lifetime: .zero, count: 1, resultSize: 0), attempts: 5),
      reads: ReadSettings(mode: .lease, clockDrift: 99)),
  ]

  static let statuses = [
    Status(term: 0, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: 0),
    Status(term: 2, vote: 1, role: .candidate(votes: [1, 3]), last: maxPosition, commitIndex: 1),
    Status(
      term: 2, vote: 1, role: .leader, last: maxPosition, commitIndex: 1,
      followers: [Status.Follower(id: 2, matchIndex: 3, nextIndex: 5)]),
  ]
}
