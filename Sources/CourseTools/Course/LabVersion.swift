import Console

/// The version of the course that a submitted lab was written for, recognized by the names in its code.
///
/// `submission.json` can't tell: folders and repositories lack it, older releases recorded only a commit of the
/// student's own repository, and anyone can edit it.
package enum LabVersion: Equatable, Sendable {
  /// The labs of version 2 and later, which have the same API.
  case current
  case first
  /// Files of both kinds. These are the paths of the older ones.
  case mixed(oldFiles: [String])

  /// The labs that version 1 had.
  package static let firstLabs = 1...6

  /// Names in the labs of version 1 that no current lab has.
  private static let oldNames: Set<Substring> = [
    "campaign", "tally", "electionTimeout", "stepsDown", "toAllOthers", "addMessages", "forFollowerAt", "loyalty",
    "DurableServer", "Outline", "Reader", "Saved", "Growth", "Reception", "Transfers", "isDueAgain", "Configurations",
    "mayCampaign", "ServerNews", "Standing", "WaitingClients", "objection", "wasHeard",
  ]

  /// Names in the current labs that version 1 did not have, and that its students are unlikely to have chosen.
  private static let currentNames: Set<Substring> = [
    "import Holes", "import Bytes", "Elector", "ElectionSettings", "receiveRequestVoteReply", "ReplicationSettings",
    "RequestNumber", "SavedState", "TermRuns", "BootFailure", "CompactedReplication", "SnapshotStore",
    "SnapshotTrigger", "OutgoingSnapshot", "ConfigurationHistory", "LeaderStickiness", "MembershipSettings",
    "ClientEffect", "PendingRequests", "ServerEvent", "SessionLimits",
  ]

  package init(of files: [String: String], in lesson: Lesson) {
    self = .current
    guard Self.firstLabs.contains(lesson.number), lesson.form(of: files) == .guided else { return }
    let names = files.mapValues(Self.names)
    let counts = names.mapValues {
      (old: $0.intersection(Self.oldNames).count, current: $0.intersection(Self.currentNames).count)
    }
    if counts.values.contains(where: { $0.current > 0 && $0.current >= $0.old }) {
      // A single old name may be the student's own choice.
      let oldFiles = counts.filter { $0.value.old > max(1, $0.value.current) }.keys.sorted()
      if !oldFiles.isEmpty { self = .mixed(oldFiles: oldFiles) }
    } else if counts.values.contains(where: { $0.old > 0 }) || names.values.contains(where: { $0.contains("hole") }) {
      // Only version 1 could call `hole` without importing `Holes`.
      self = .first
    }
  }

  /// The identifiers and imports of Swift code, without those in line comments.
  private static func names(in code: String) -> Set<Substring> {
    code.lines.reduce(into: []) { names, line in
      let words = (line.split(separator: "//", maxSplits: 1, omittingEmptySubsequences: false).first ?? "")
        .split { !$0.isLetter && !$0.isNumber && $0 != "_" }
      names.formUnion(words.count == 2 && words[0] == "import" ? ["import \(words[1])"] : words)
    }
  }
}
