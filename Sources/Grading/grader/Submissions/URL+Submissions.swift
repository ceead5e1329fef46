import Foundation

extension URL {
  var isFolder: Bool {
    var isFolder = ObjCBool(false)
    return FileManager.default.fileExists(atPath: path, isDirectory: &isFolder) && isFolder.boolValue
  }

  var isArchive: Bool { !isFolder && Submission.archiveExtension(of: self) != nil }

  /// Whether every entry in the folder was named by a learning management system.
  var isDownload: Bool {
    !visibleNames.isEmpty && visibleNames.allSatisfy { UploadName($0) != nil }
  }

  /// The name that a learning management system gave to this file, or to the student's folder that contains it.
  var uploadName: UploadName? {
    let folder = UploadName(deletingLastPathComponent().lastPathComponent)
    return folder?.file.isEmpty == true ? folder : UploadName(lastPathComponent)
  }

  /// A key that is shared by exactly the files that a student uploaded together.
  var uploadKey: String {
    guard !isFolder, let name = UploadName(lastPathComponent) else { return path }
    return deletingLastPathComponent().appending(path: name.upload).path
  }

  /// The only archive in a folder that has no Swift files, and nobody else's archive in a subfolder.
  var onlyArchive: URL? {
    let files = isFolder ? visibleEntries : []
    let archives = files.count == 1 ? files.filter { !$0.isFolder } : files.filter(\.isArchive)
    guard archives.count == 1, !containsSwiftFile else { return nil }
    return uploadName != nil || !LabCopies(at: self).mayHaveSeveralAuthors ? archives[0] : nil
  }

  /// Whether this is a Swift file, or a folder that contains one at any depth.
  private var containsSwiftFile: Bool {
    FileStatus(of: self)?.kind == .folder
      ? visibleEntries.contains(where: \.containsSwiftFile) : pathExtension == "swift"
  }

  /// The folder's entries, without hidden files and metadata.
  var visibleEntries: [URL] { visibleNames.map { appending(path: $0) } }

  var visibleNames: [String] {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
    return ClassDownload.withoutMetadata(names).filter { !Archive.isHidden($0) }.sorted()
  }
}
