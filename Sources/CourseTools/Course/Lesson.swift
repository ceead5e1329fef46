// The Course module is the library that `lab`, `author` and `grader` share. It locates the course's files, generates
// labs from solutions, and builds and runs the test suites. It imports no lesson, so the tools keep working when a
// student's code does not compile.
//
// `Lesson` lists the lessons and their folders, and `Checkout` reads and writes files in the package. `SuiteBuild`
// compiles a lesson's tests. `SuiteRunner` runs them in child processes and turns their events into a `TestResult` for
// each test. `Cutter` generates a lab file by replacing the marked code in a solution with calls to `hole`.
//
// Start with `Lesson` below, then read Suite/SuiteRunner.swift.

import Console

/// A lesson and the locations of its files. `all` is the registry of lessons that every tool uses.
package struct Lesson: Hashable, Sendable {
  package let number: Int
  package let name: String
  package let title: String
  package let teaches: String
  /// The publication that the lesson follows.
  package var publication = Publication.paper
  /// The sections to read before starting. The handout has the full reading list.
  package let reading: String
  /// The names of its scenarios in teaching order, starting with the problem that it solves.
  package var scenarioOrder: [String] = []
  /// The suites of its tests, in the order in which a student gets them to pass.
  var suiteOrder: [String] = []
  /// The holes that a student fills first, in that order, starting with the lesson's idea. The rest follow by number.
  var leadingHoles: [Int] = []
  /// The holes that have become given code. A student's files may still have them, so their numbers are never reused.
  var retiredHoles: [Int] = []
  /// The first test in which a cluster works, if it needs at most half of the holes.
  package var firstRun: FirstRun?
  /// The student's files that belong to both forms of the lesson.
  package var sharedFiles: [String] = []
  /// The numbers of the lessons that it directly builds on.
  package var requires: [Int] = []
  /// The part of a server that the lesson builds.
  package var layer = Layer.raftServer
  /// The numbers of the lessons that provide the other layers of its servers.
  package var runsWith: [Int] = []
  /// The numbers of the lessons whose components its guided form imports.
  package var components: [Int] = []
  /// Whether the lesson is graded, and counts toward a student's progress, only on request.
  package var isOptional = false
  /// The tools that apply to it. All other tools apply to every lesson.
  package var tools: Set<Tool> = []
  /// The provided modules in `Sources/Support` that it introduces, such as its messages, in dependency order. They
  /// import no lesson.
  var libraries: [String] = []
  /// The modules in `Sources/Simulation` that check its rules. They import no lesson either.
  var checkers: [String] = []

  /// A part of a server. In open form, the student grows one Raft server through all lessons of that layer.
  package enum Layer: String, CaseIterable, Sendable {
    case raftServer = "Raft server"
    case journal, service, reads, shards
    case journalNode = "journal node"
  }

  /// A tool that needs support from a lesson.
  package enum Tool: String, CaseIterable, Sendable {
    /// `lab demo N`, which narrates the lesson's features.
    case demo
    /// `lab demo` without a number, which runs the servers of the first lesson that has this tool.
    case fullDemo
    case quiz, cluster, search
  }

  /// A publication that a lesson follows.
  package struct Publication: Hashable, Sendable {
    package let title: String
    package let url: String

    static let paper = Publication(title: "the Raft paper", url: "https://raft.github.io/raft.pdf")
    static let thesis = Publication(title: "Ongaro's thesis", url: "https://github.com/ongardie/dissertation")
    static let hadoop = Publication(
      title: "Hadoop's guide to the Quorum Journal Manager",
      url: "https://hadoop.apache.org/docs/stable/hadoop-project-dist/hadoop-hdfs/HDFSHighAvailabilityWithQJM.html")
    static let spanner = Publication(
      title: "the Spanner paper",
      url: "https://www.usenix.org/conference/osdi12/technical-sessions/presentation/corbett")
  }

  /// Student repositories and the website never contain the files in this folder.
  package static let answerKeyFolder = "Notes/Answers"
  /// The SVG files that the notes and handouts show. Each name begins with a lesson's number, or with 0.
  package static let figureFolder = "Notes/figures"
  /// The scenarios of the website's challenges. Each name begins with a lesson's number.
  package static let challengeFolder = "Notes/challenges"

  /// Returns whether a file is the scenario or the flaw of one of this lesson's challenges.
  package func isChallengeFile(_ path: String) -> Bool {
    let flaws = "\(Layout.folder(of: "Challenges"))/Lesson\(number)"
    return ["\(Self.challengeFolder)/\(number)-", flaws + ".", flaws + "+"].contains(where: path.hasPrefix)
  }

  /// The annotated solution.
  package var sourceFolder: String { "Sources/\(number)-\(name)" }
  /// The handout and the student's files.
  package var labFolder: String { "Labs/\(number)-\(name)" }
  /// The lab's README.
  package var handout: String { "\(labFolder)/README.md" }
  /// The lecture note, to be read when the lesson is done.
  package var note: String { "Notes/\(noteFileName)" }
  /// Three hints for each hole.
  package var hints: String { "Notes/Hints/\(noteFileName)" }
  /// Model answers to the handout's exercise and written questions, for instructors.
  package var answerKey: String { "\(Self.answerKeyFolder)/\(noteFileName)" }
  private var noteFileName: String { "\(number)-\(title.lowercased().replacing(" ", with: "-")).md" }
  /// The known bugs that its suite must catch.
  package var zooFolder: String { "Tests/Zoo/\(number)-\(name)" }
  /// The suite that grades it.
  package var testFolder: String { "Tests/\(number)-\(name)" }
  /// The test target that grades it.
  package var testTarget: String { "\(name)Lab" }
  package var searchSuite: String { "Search\(number)" }
  /// The presets of `lab search`. Only lessons with the tool `search` have this file.
  package var searchPresets: String { "Tests/Search/\(searchSuite).swift" }
  /// The executable that runs a submission's servers during grading.
  package var submissionTarget: String { "submission-\(number)" }
  package var submissionFolder: String { "\(Layout.folder(of: "submissions"))/\(number)" }

  package static let all = [
    Lesson(
      number: 1, name: "LeaderElection", title: "Leader election",
      teaches: "Terms, votes and timers: at most one leader per term (§5.1, §5.2)",
      reading: "§5 through §5.2, §5.4.1, and Figure 2",
      scenarioOrder: ["1-split-vote", "1-even-partition"],
      suiteOrder: [
        "Quorums", "Rules", "Electors", "FirstLeader", "Votes", "SplitVotes", "Timers", "NewerTerms", "Reelection",
        "Restarts", "Safety", "BadNetworks", "LongRuns",
      ], tools: [.demo, .quiz, .cluster, .search]),
    Lesson(
      number: 2, name: "LogReplication", title: "Log replication",
      teaches: "Replicating a log, and deciding when an entry is committed (§5.3, §5.4)",
      reading: "§5.3 and §5.4 with Figures 2, 6, 7 and 8, and the paragraph on the no-op entry in §8",
      scenarioOrder: [
        "2-late-reply", "2-two-leaders", "2-crash-after-commit", "2-figure-7", "2-figure-8-without-the-rule",
        "2-figure-8", "2-lying-server",
      ],
      suiteOrder: [
        "Logs", "Followers", "Commitment", "Leaderships", "Agreement", "Receiver", "Figures", "Repair", "LateReplies",
        "Pipelines", "Elections", "Failures", "Safety", "BadNetworks", "LongRuns",
      ], leadingHoles: [1, 3, 5, 11], retiredHoles: [10], requires: [1], components: [1],
      tools: [.demo, .quiz, .cluster, .search]),
    Lesson(
      number: 3, name: "Persistence", title: "Persistence",
      teaches: "The state that a server must save to disk before it replies (Figure 2)",
      reading: "the persistent state in Figure 2, §5.5, and §3.8 of Ongaro's thesis",
      scenarioOrder: ["3-torn-write"],
      suiteOrder: [
        "Changes", "Frames", "Replays", "Recoveries", "Formats", "Writes", "Rewriting", "Restarts", "Crashes", "Safety",
        "LongRuns",
      ], retiredHoles: [1], sharedFiles: ["Durable+Forwarding.swift"], requires: [2], layer: .journal, runsWith: [2],
      tools: [.demo, .quiz, .cluster, .search],
      libraries: ["Format1"]),
    Lesson(
      number: 4, name: "Snapshots", title: "Snapshots",
      teaches: "Compacting the log so that it does not grow forever (§7)",
      reading: "§7 with Figures 12 and 13",
      scenarioOrder: ["3-growing-log", "4-slow-snapshot"],
      suiteOrder: [
        "LogCompaction", "SnapshotTriggers", "IncomingSnapshots", "SnapshotStores", "OutgoingSnapshots",
        "SnapshotTransfers", "Compacting", "Installing", "Sending", "CatchingUp", "Restarts", "Safety", "LongRuns",
        "Outages",
      ],
      leadingHoles: [1, 5, 2, 8, 11, 13, 16, 4, 6],
      firstRun: FirstRun("Compacting/basic", after: 16, goal: "the servers compact their logs"),
      sharedFiles: ["Durable+Compaction.swift"], requires: [3], runsWith: [3], components: [1, 2],
      tools: [.demo, .quiz, .cluster, .search]),
    Lesson(
      number: 5, name: "Membership", title: "Membership",
      teaches: "Adding and removing servers while the cluster is running (§6)",
      reading: "all of §6, and §4.1 to §4.3 of Ongaro's thesis",
      scenarioOrder: ["4-failed-servers", "5-joint-consensus", "5-replace-server"],
      suiteOrder: [
        "ConfigurationHistories", "ChangeSteps", "CatchUps", "Stickiness", "Leaderships", "Votes", "Requests",
        "NewServers", "Changes", "RemovedLeaders", "RemovedServers", "WipedServers", "Interruptions", "Restarts",
        "Safety",
        "LongRuns",
      ], sharedFiles: ["Durable+Changes.swift"], requires: [4], runsWith: [3], components: [1, 2, 4],
      tools: [.demo, .quiz, .cluster, .search]),
    Lesson(
      number: 6, name: "KeyValue", title: "Key-value service",
      teaches: "Client sessions, retries and exactly-once execution (§8)",
      reading: "all of §8, and §6.1 to §6.3 of Ongaro's thesis",
      scenarioOrder: ["5-duplicate-command", "6-lost-response"],
      suiteOrder: [
        "Stores", "SessionTable", "Replicas", "Routes", "Calls", "Requests", "SessionStories", "DeposedLeaders",
        "ClientStories", "Partitions", "Restarts", "ClusterChanges", "OtherServices", "Safety", "LongRuns", "Stalls",
      ],
      leadingHoles: [3, 4, 5, 2, 1, 6, 9, 19, 20],
      firstRun: FirstRun("Requests/applied", after: 20, goal: "the servers serve a client"),
      sharedFiles: [
        "KeyValueServer.swift", "ServiceServer+Forwarding.swift", "StateMachine.swift", "StoreCommand.swift",
        "StoreResult.swift",
      ], requires: [5], layer: .service, runsWith: [3, 5], tools: [.demo, .fullDemo, .quiz, .cluster]),
    Lesson(
      number: 7, name: "Availability", title: "Availability",
      teaches: "PreVote, CheckQuorum and leadership transfer (thesis §3.10, §6.2, §9.6)",
      publication: .thesis, reading: "§3.10, §4.2.1, §4.2.3, §6.2 and §9.6",
      scenarioOrder: ["5-disruptive-server", "7-pre-vote", "7-constrained-election", "7-transfer"],
      suiteOrder: [
        "PreCandidacies", "QuorumChecks", "UncommittedSizes", "TransferParts", "Tenures", "PreVotes", "LostQuorums",
        "Transfers", "Successors", "Handovers", "Learners", "Limits", "MixedClusters", "ForcedResets",
        "HealthyClusters",
        "EarlierLessons", "Safety", "LongRuns", "Stalls", "Priorities",
      ],
      leadingHoles: [1, 2, 3, 16, 17, 18, 5, 13, 19, 23], retiredHoles: [4, 6, 7, 11, 14],
      firstRun: FirstRun("PreVotes/twoCandidates", after: 18, goal: "the servers elect a leader with PreVote"),
      sharedFiles: ["Durable+Transfer.swift"], requires: [5], runsWith: [3], components: [1, 2, 4, 5],
      tools: [.demo, .quiz, .cluster, .search]),
    Lesson(
      number: 8, name: "Reads", title: "Reads",
      teaches: "Linearizable reads that bypass the log (thesis §6.4)",
      publication: .thesis, reading: "§6.4 and §6.4.1",
      scenarioOrder: ["6-reads-in-the-log", "8-stale-read", "8-write-and-read", "8-lease", "8-unequal-clocks"],
      suiteOrder: [
        "Rounds", "ReadCommands", "ReadPaths", "ForwardedParts", "LeaseParts", "LeaderReading", "ReadingAnywhere",
        "Leases",
        "StaleReads", "Safety", "LongRuns", "Detours", "Stalls", "Renewals", "Compositions",
      ], leadingHoles: [2, 3, 4, 5, 10, 1, 20, 15, 17, 22, 21, 11, 12, 18, 6, 9, 7, 8, 16, 13, 19, 23],
      retiredHoles: [14],
      firstRun: FirstRun("LeaderReading/rounds", after: 21, goal: "the leader answers a read without its log"),
      sharedFiles: ["ReadableMachine.swift", "ReadingClient.swift", "ReadingServer+Service.swift"],
      requires: [6, 7],
      layer: .reads, runsWith: [3, 6, 7], components: [1, 5, 6, 7], tools: [.demo, .quiz, .cluster]),
    Lesson(
      number: 9, name: "QuorumJournal", title: "Quorum journal",
      teaches: "The edit log of HDFS, which has epochs but no elections",
      publication: .hadoop, reading: "the sections Background and Architecture",
      scenarioOrder: ["9-takeover", "9-two-recoveries"],
      suiteOrder: [
        "Promises", "Segments", "Acceptors", "Nodes", "Choices", "Epochs", "Writing", "Recoveries", "Reading",
        "Interruptions",
        "Safety", "LongRuns",
      ],
      leadingHoles: [1, 2, 3, 4, 10, 11],
      firstRun: FirstRun("Writing/slowNode", after: 11, goal: "a writer stores edits on a quorum of nodes"),
      requires: [3], layer: .journalNode, components: [1, 3], isOptional: true, libraries: ["JournalProtocol"],
      checkers: ["JournalRules"]),
    Lesson(
      number: 10, name: "Shards", title: "Shards",
      teaches: "Dividing a store among Raft groups, and moving its shards",
      publication: .spanner, reading: "§2 through §2.2 (optional)",
      scenarioOrder: ["10-copy-and-switch", "10-move", "10-interrupted-move"],
      suiteOrder: [
        "Maps", "Contents", "Slots", "Directories", "Owners", "Duplicates", "Versions", "Restarts", "Routers",
        "Clients", "Migrations", "Movers", "Reconfigurations", "Interruptions", "Safety", "LongRuns", "ServerLists",
        "Evictions",
      ],
      leadingHoles: [3, 6, 7, 8, 4, 9, 10, 5],
      firstRun: FirstRun("Duplicates/moved", after: 5, goal: "a shard moves between two groups"),
      sharedFiles: ["ShardServer+Forwarding.swift", "StoreCommand+Shards.swift"], requires: [8], layer: .shards,
      runsWith: [3, 6, 7, 8], components: [6, 7, 8], isOptional: true, libraries: ["ShardProtocol"],
      checkers: ["ShardRules"]),
  ]
}
