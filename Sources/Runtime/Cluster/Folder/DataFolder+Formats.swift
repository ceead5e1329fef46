import Vocabulary

// The checks that keep a folder from being read with another storage format. `--trust-folder` skips none of them.

extension DataFolder {
  /// Why the server cannot use these files, which are nil for a new folder; nil if the kind of format matches.
  static func formatMismatch(of files: [String: [UInt8]]?, for configuration: NodeConfiguration, isBackup: Bool)
    -> String?
  {
    if configuration.ownFormat != nil, configuration.groups > 1 { return OwnFormat.refusal(of: "--groups") }
    guard let files else { return nil }
    let format = files[FolderRecord.file].flatMap(FolderRecord.format)
    let hasOwnFiles = files[CourseJournal.file] == nil && files.keys.contains { $0.hasPrefix(OwnFormat.prefix) }
    switch (format == FolderRecord.openFormFormat || hasOwnFiles, configuration.ownFormat != nil) {
    case (true, false) where isBackup: return "\(configuration.folder): \(OwnFormat.refusal(of: "a backup"))"
    case (true, false):
      return
        "\(configuration.folder) was written by a journal or service in open form, which this program does "
        + "not have: run the same labs with `lab cluster --mine`, or use a new folder"
    case (false, true):
      return
        "\(configuration.folder) has the course's storage format, but your journal or service in open form has its own:"
        + " use a new folder"
    default: return nil
    }
  }

  /// Checks that a student's code can read the folder's samples, and returns the new contents of their file.
  static func samples(replacing stored: [UInt8]?, for configuration: NodeConfiguration) throws(DiskFailure) -> [UInt8]?
  {
    do throws(BootFailure) {
      return try configuration.ownFormat?.samples(replacing: stored)
    } catch {
      throw DiskFailure(
        "\(configuration.folder) has a storage format that your code cannot read: use a new folder, or the code "
          + "that wrote it. Reading a sample of that format failed: \(error)")
    }
  }
}
