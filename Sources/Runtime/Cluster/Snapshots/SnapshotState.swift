import Vocabulary

/// What the host keeps about one server's snapshots.
struct SnapshotState<Server: ProcessServer> {
  /// Whether the server needs a new snapshot, and when to try again if compaction was postponed or has failed.
  var isDue = false
  var retry: MonotonicInstant?
  /// Whether the server takes snapshots without being asked.
  var isAutomatic = false
  /// The commit index when the latest snapshot began, or the base of the log at startup.
  var lastStart: Index?
  /// The snapshot that was last sent to each follower on its current connection.
  var sent: [ServerID: LogPosition] = [:]
  /// When the server listens to its leader again, if it has failed to store a snapshot. A new leader need not wait.
  var installationRetry: MonotonicInstant?
  var incoming: SnapshotChunkBuffer?
  var progress: InstallationProgress?
  /// The work in progress on the background thread.
  var job: BackgroundSnapshot<Server>?
  /// The latest job, until it has also deleted the journal that is no longer needed.
  weak var unreleasedJob: BackgroundSnapshot<Server>?
  /// When that job began, and the age at which it is next reported as slow.
  var jobTime: (start: MonotonicInstant, limit: Duration)?
  /// The progress of that job's journal, once the event loop is adding the entries.
  var tail: JournalTail?
  /// Whether the server has written to disk since the background thread copied it, which makes the copy stale.
  var hasWritten = false
  /// Why the server's latest snapshot was discarded, or nil if it was usable.
  var failure: String?
  /// Why a leader's snapshot cannot be restored. The server must stop, and has kept its log.
  var installationFailure: String?
  var digests = DigestComparison()
  /// The digests of the key-value store that have yet to be compared, newest first.
  var storeDigests: [StateDigest] = []

  /// The number of entries that triggers a snapshot even if they are small. The log is one array, which is copied when
  /// it outgrows its storage or a snapshot begins, so its length must not grow with the state.
  static var maxEntries: Int { 1 << 20 }

  /// The background activity, using braft's names.
  var status: String { job.map { $0.isInstalling ? "loading" : "saving" } ?? "idle" }

  /// Ends a job that could not write its journal, and schedules the next attempt so that attempts take little time.
  mutating func recordFailure(_ error: DiskFailure, at now: MonotonicInstant) {
    let time = now + max(.seconds(5), (now - (jobTime?.start ?? now)) * 10)
    if job?.isInstalling == true { installationRetry = time } else { retry = time }
    isDue = isDue || job?.isInstalling == false
    job = nil
    // The advice is meant for errors that stop the server.
    failure = error.description.replacing(/( and|, then) restart the server/, with: "")
  }

  /// Requests a snapshot, unless one is already being taken.
  mutating func request() {
    if job?.isInstalling ?? true {
      isDue = true
      retry = nil
    }
  }
}
