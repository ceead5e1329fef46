/// Polls for saved files. Changes in quick succession are reported together, because an editor writes several files one
/// at a time, and may briefly remove a file when it saves by renaming.
struct FolderWatcher {
  /// Takes a snapshot of the files.
  let takeSnapshot: () -> FolderState
  /// Sleeps for one polling interval. Returns false to stop watching.
  let wait: () -> Bool
  /// The latest snapshot.
  private var lastSnapshot: FolderState

  init(takeSnapshot: @escaping () -> FolderState, wait: @escaping () -> Bool) {
    self.takeSnapshot = takeSnapshot
    self.wait = wait
    lastSnapshot = takeSnapshot()
  }

  /// Waits until files have changed since the last call, and returns them. Nil if watching was stopped.
  mutating func nextChanges() -> [String]? {
    while true {
      guard let state = stableSnapshot() else { return nil }
      let changes = state.changes(since: lastSnapshot)
      lastSnapshot = state
      if !changes.isEmpty { return changes }
      guard wait() else { return nil }
    }
  }

  /// Returns a snapshot once the files have been stable for one interval, or immediately if nothing has changed.
  private func stableSnapshot() -> FolderState? {
    var state = takeSnapshot()
    guard state != lastSnapshot else { return state }
    while true {
      guard wait() else { return nil }
      let later = takeSnapshot()
      if later == state { return state }
      state = later
    }
  }
}
