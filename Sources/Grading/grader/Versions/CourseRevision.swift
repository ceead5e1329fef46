import Console
import Course

/// The state of the checkout that graded a folder, so that anyone with a clone can finish the assignment.
struct CourseRevision: Codable, Equatable, CustomStringConvertible {
  let commit: String
  /// Whether the code, the tests or the settings differed from that commit.
  let hasLocalEdits: Bool

  var shortCommit: String { String(commit.filter(\.isHexDigit).prefix(12)) }

  var description: String { "commit \(shortCommit), with\(hasLocalEdits ? "" : "out") local edits" }
}

extension CourseRevision {
  /// Nil if Git does not track the checkout.
  init?(of checkout: Checkout) throws {
    let status = ["--no-optional-locks", "status", "--porcelain", "--untracked-files=normal", "--"]
    guard let git = Git(of: checkout), try git.output(of: ["ls-files", "--error-unmatch", "Package.swift"]) != nil,
      let commit = try git.output(of: ["rev-parse", "--verify", "HEAD"]),
      let edits = try git.output(of: status + ["Package.swift", "Sources", "Tests", CourseSettings.file])
    else { return nil }
    self.init(commit: commit.trimmed, hasLocalEdits: !edits.isEmpty)
  }
}

extension GradingPlan {
  /// Records the checkout's revision. One that is already recorded gives the same results, so it is replaced only by a
  /// commit that includes its local edits.
  mutating func recordRevision(of checkout: Checkout) throws {
    guard revision?.hasLocalEdits != false, let current = try CourseRevision(of: checkout) else { return }
    if revision == nil || !current.hasLocalEdits { revision = current }
  }

  /// A sentence that names the revision, with a leading space; empty if it was not recorded.
  var revisionNote: String { revision.map { " It was graded at \($0)." } ?? "" }

  /// The ways to finish an assignment after the course has changed.
  var adviceForOtherTests: String {
    let search = revision == nil ? " (`git reflog` lists your earlier commits)" : ""
    let edits = revision?.hasLocalEdits == true ? " repeat the local edits," : ""
    return """
      To finish the assignment with its original tests, check out the commit that graded it\(search)
      with `git worktree add ../old-course \(revision?.shortCommit ?? "COMMIT")`,\(edits) and run this command there.
      Grade into a new folder only if the whole class should get the new tests, which can lower marks. In that case,
      copy any \(ManualFile.name), and check the changes with `lab grade compare OLD NEW`.
      """
  }
}
