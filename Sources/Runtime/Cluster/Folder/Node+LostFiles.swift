import FileDisk
import Vocabulary

// If a cleanup job deletes the journal on every machine, the servers' memory holds the only copy of the data.

extension Node {
  /// Checks all files of the folder. A lost record is simply saved again.
  func checkAllFiles() throws(ClusterFailure) {
    try checkFiles(servers.map { DataFolder.journal(of: $0.group) })
    guard disk.hasLost(FolderRecord.file) else { return }
    try performDiskIO { () throws(DiskFailure) in try registry.record.save(on: &disk) }
  }

  /// Stops the server if one of these journals, or the shared one, is lost, after saving its state for a restart.
  func checkFiles(_ journals: [String], inDepth: Bool = true) throws(ClusterFailure) {
    let files = servers.count > 1 ? journals + [SharedJournal.file] : journals
    guard let lost = files.first(where: { disk.hasLost($0, inDepth: inDepth) }) else { return }
    let reason =
      "\(configuration.id) must stop: the journal \(disk.folder)/\(lost) was deleted or replaced while in use"
    do throws(DiskFailure) { try rewriteLostJournals() } catch {
      let advice = configuration.optionNames.replacementAdvice(configuration.id)
      throw ClusterFailure("\(reason), and cannot be written again (\(error)). \(advice).")
    }
    throw ClusterFailure("\(reason). It has been written again from memory, so nothing is lost: restart the server.")
  }

  private func rewriteLostJournals() throws(DiskFailure) {
    guard configuration.ownFormat == nil else { throw DiskFailure(OwnFormat.refusal(of: "rewriting a journal")) }
    try sharedJournal.checkpoint(on: &disk)
    if servers.count > 1 { try disk.replace(SharedJournal.file, with: []) }
    for hosted in servers where disk.hasLost(DataFolder.journal(of: hosted.group)) {
      var contents: [UInt8] = []
      if case .bytes(let bytes, _, _)? = try CourseJournal.write(of: hosted.server.persistent) { contents = bytes }
      try disk.replace(DataFolder.journal(of: hosted.group), with: contents)
    }
    try registry.record.save(on: &disk)
  }
}
