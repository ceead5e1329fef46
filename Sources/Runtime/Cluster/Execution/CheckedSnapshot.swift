import Vocabulary

/// A snapshot that may replace the log through `last`.
package struct CheckedSnapshot: Sendable {
  let last: Index
  let data: [UInt8]
  /// The digest of the state, if equal states are known to have equal snapshots.
  let digest: StateDigest?

  package init(last: Index, data: [UInt8], digest: StateDigest?) {
    self.last = last
    self.data = data
    self.digest = digest
  }
}

/// A server that can tell whether its snapshot is usable.
package protocol ChecksSnapshots {
  /// Takes a snapshot, and checks that it restores. This is slow, so call it on a copy, on a background thread.
  func checkedSnapshot() throws(ClusterFailure) -> CheckedSnapshot
}
