import Vocabulary

/// The cluster information in a data folder. `lab cluster` uses it to decide which servers to start.
package struct FolderSummary {
  /// The servers known to the folder's owner, including the owner itself.
  package let knownServers: ServerSet
  /// Whether the cluster has a log. Nil in format 1, which does not record it.
  package let hasLog: Bool?

  /// Reads the files `owner` and `others`. Nil if they are damaged; starting the server reports the details.
  package init?(owner: [UInt8], others: [UInt8]) {
    if let identity = try? FolderRecord(decoding: owner).identity {
      knownServers = ServerSet(identity.folders.keys)
      hasLog = identity.isEstablished
    } else if let folders = try? FolderRecord.format1(owner: owner, others: others).folders {
      knownServers = ServerSet(folders.keys)
      hasLog = nil
    } else {
      return nil
    }
  }
}
