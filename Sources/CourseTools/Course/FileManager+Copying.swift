import Console
import Foundation

extension FileManager {
  /// Copies a file, a link or a folder, so that the current user owns the copy and can write to it.
  ///
  /// `copyItem` also copies a folder's owner, which only root may do, and keeps a read-only file read-only.
  package func copyContents(at source: URL, to destination: URL) throws {
    do {
      switch try attributesOfItem(atPath: source.path)[.type] as? FileAttributeType {
      case .typeDirectory?:
        try createDirectory(at: destination, withIntermediateDirectories: false)
        for name in try contentsOfDirectory(atPath: source.path) {
          try copyContents(at: source.appending(path: name), to: destination.appending(path: name))
        }
      case .typeSymbolicLink?:
        let target = try destinationOfSymbolicLink(atPath: source.path)
        try createSymbolicLink(atPath: destination.path, withDestinationPath: target)
      case .typeRegular?:
        try Data(contentsOf: source).write(to: destination)
        // An executable file stays executable, for those whom the umask lets read it.
        let allowed = try permissions(of: destination)
        let executable = try permissions(of: source) & 0o111 & (allowed >> 2)
        try setAttributes([.posixPermissions: allowed | executable], ofItemAtPath: destination.path)
      default: throw CommandError.environment("cannot copy \(source.path): it is not a file, a folder or a link")
      }
    } catch let error where !(error is CommandError) {
      throw CommandError.environment("cannot copy \(source.path): \(error.localizedDescription)")
    }
  }

  private func permissions(of file: URL) throws -> Int {
    (try attributesOfItem(atPath: file.path)[.posixPermissions] as? NSNumber)?.intValue ?? 0
  }
}
