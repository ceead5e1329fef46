import Console

/// A lesson of the course, and where its files are. `all` is the registry from which every tool learns the lessons.
package struct Lesson: Hashable, Sendable {
  package let number: Int
  package let name: String
  package let title: String
  package let teaches: String
  /// The text that the lesson is about.
  package var text = Text.paper
  /// What to read in it before the first line is written; the handout says more.
  package let reading: String
  /// The suites of its tests, in the order in which a student gets them to pass.
  var chapters: [String] = []
  /// The student's files that belong to both forms of the lesson.
  var shared: [String] = []
  /// The numbers of earlier lessons that it does not build on.
  private var skipped: Set<Int> = []

  /// A text about Raft.
  package enum Text: Sendable {
    case paper, thesis

    package var title: String { self == .paper ? "the Raft paper" : "Ongaro's thesis" }
    package var address: String {
      self == .paper ? "https://raft.github.io/raft.pdf" : "https://github.com/ongardie/dissertation"
    }
  }

  /// The annotated solution.
  package var sourceFolder: String { "Sources/\(number)-\(name)" }
  /// The handout and the student's files.
  package var labFolder: String { "Labs/\(number)-\(name)" }
  /// What to read before anything else.
  package var handout: String { "\(labFolder)/README.md" }
  /// The lecture note, to be read when the lesson is done.
  package var note: String { "Notes/\(page)" }
  /// Three hints for each hole.
  package var hints: String { "Notes/Hints/\(page)" }
  private var page: String { "\(number)-\(title.lowercased().replacing(" ", with: "-")).md" }
  /// The known bugs that its suite must catch.
  package var zooFolder: String { "Tests/Zoo/\(number)-\(name)" }
  /// The suite that grades it.
  package var testFolder: String { "Tests/\(number)-\(name)" }
  /// The test target that grades it.
  var testTarget: String { "\(name)Lab" }
  /// The program that holds a submission's servers while the grader plays the tests, and its folder.
  var submissionTarget: String { "submission-\(number)" }
  package var submissionFolder: String { "\(Layout.folder(of: "submissions"))/\(number)" }

  package static let all = [
    Lesson(
      number: 1, name: "LeaderElection", title: "Leader election",
      teaches: "terms, votes and timers: at most one leader at a time (§5.1, §5.2)",
      reading: "§5 up to and including §5.2, §5.4.1, and Figure 2",
      chapters: [
        "Quorums", "Rules", "Electors", "FirstLeader", "Votes", "SplitVotes", "Timers", "NewerTerms", "Reelection",
        "Restarts", "BadNetworks", "LongRuns",
      ]),
    Lesson(
      number: 2, name: "LogReplication", title: "Log replication",
      teaches: "one log on many servers, and when an entry is committed (§5.3, §5.4)",
      reading: "§5.3 and §5.4 with Figures 2, 6, 7 and 8, and in §8 the paragraph about the no-op",
      chapters: [
        "Logs", "Followers", "Leaderships", "Commitment", "Agreement", "Receiver", "Figures", "Repair", "LateReplies",
        "Pipelines", "Elections", "Failures", "BadNetworks", "LongRuns",
      ]),
    Lesson(
      number: 3, name: "Persistence", title: "Persistence",
      teaches: "what must be on disk before a server answers (Figure 2, persistent state)",
      reading: "in Figure 2 what is persistent, and §5.5",
      chapters: [
        "Changes", "Formats", "Frames", "Replays", "Recoveries", "Rewriting", "Writes", "Restarts", "Crashes",
        "LongRuns",
      ], shared: ["Durable+Forwarding.swift"]),
    Lesson(
      number: 4, name: "Snapshots", title: "Snapshots",
      teaches: "a log that does not grow for ever (§7)",
      reading: "§7 with Figures 12 and 13",
      chapters: [
        "LogCompaction", "SnapshotTriggers", "IncomingSnapshots", "SnapshotStores", "OutgoingSnapshots",
        "SnapshotTransfers", "Compacting", "Installing", "Sending", "CatchingUp", "Restarts", "LongRuns",
      ], shared: ["Durable+Compaction.swift"]),
    Lesson(
      number: 5, name: "Membership", title: "Membership",
      teaches: "adding and removing servers while the cluster runs (§6)",
      reading: "§6, to the last line",
      chapters: [
        "ConfigurationHistories", "ChangeSteps", "CatchUps", "Stickiness", "Leaderships", "Votes", "Requests",
        "NewServers", "Changes", "RemovedLeaders", "RemovedServers", "WipedServers", "Interruptions", "Restarts",
        "LongRuns",
      ], shared: ["Durable+Changes.swift"]),
    Lesson(
      number: 6, name: "KeyValue", title: "Key-value service",
      teaches: "clients that retry, and commands that are executed once (§8)",
      reading: "§8, all of it",
      chapters: [
        "Stores", "SessionTable", "Replicas", "Routes", "Calls", "Requests", "SessionStories", "DeposedLeaders",
        "ClientStories", "Partitions", "Restarts", "ClusterChanges", "OtherServices", "LongRuns",
      ],
      shared: [
        "KeyValueServer.swift", "ServiceServer+Forwarding.swift", "StateMachine.swift", "StoreCommand.swift",
        "StoreResult.swift",
      ]),
    Lesson(
      number: 7, name: "Availability", title: "Availability",
      teaches: "a leader that stays, and goes at the right time (thesis §3.10, §6.2, §9.6)",
      text: .thesis, reading: "§3.10, §4.2.1, §6.2 and §9.6",
      chapters: [
        "PreCandidacies", "QuorumChecks", "UncommittedSizes", "TransferParts", "Tenures", "PreVotes", "LostQuorums",
        "Transfers", "Successors", "Learners", "Limits", "MixedClusters", "ForcedResets", "HealthyClusters",
        "EarlierLessons",
        "LongRuns", "Priorities",
      ], shared: ["Durable+Transfer.swift"], skipped: [6]),
    Lesson(
      number: 8, name: "Reads", title: "Reads",
      teaches: "reads that are never old, and take no entry in the log (thesis §6.4)",
      text: .thesis, reading: "§6.4 and §6.4.1",
      chapters: [
        "ReadCommands", "Rounds", "LeaseParts", "ForwardedParts", "LeaderReading", "ReadingAnywhere", "Leases",
        "StaleReads", "LongRuns",
      ], shared: ["ReadableMachine.swift", "ReadingClient.swift", "ReadingServer+Service.swift"]),
  ]
}

extension Lesson {
  /// The lessons that it builds on, the lowest first, and itself.
  package var stack: [Lesson] { Lesson.all.prefix(number).filter { !skipped.contains($0.number) } }

  /// Where a suite stands among the others. One that is not listed comes last.
  package func place(ofChapter chapter: String) -> Int { chapters.firstIndex(of: chapter) ?? chapters.count }

  /// The lesson that a word of the command line names.
  package static func named(_ word: String) throws -> Lesson {
    guard let lesson = all.first(where: { String($0.number) == word }) else {
      throw CommandError.usage("there is no lesson \"\(word)\"; lessons are numbered 1 to \(all.count)")
    }
    return lesson
  }
}
