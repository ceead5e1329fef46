import Console
import Course
import Foundation

/// Changes several files of a folder, all or none.
///
/// New contents are first written to a staging folder, so a full disk stops the transaction before anything changes.
/// Then files are only renamed. The staging folder holds enough to undo that, also after a crash.
struct FileTransaction {
  enum Change: Equatable {
    case write(String)
    /// Takes the contents and permissions that another file had before the transaction.
    case copy(from: String)
    case remove
  }

  private static let staging = ".handout-update"
  /// Lists the files that get new contents. It exists exactly as long as the renames are incomplete.
  private static let journal = "\(staging)/journal.json"

  private let folder: Checkout
  private var files: FileManager { .default }

  init(in folder: Checkout) { self.folder = folder }

  /// Restores a folder in which a transaction was killed. It does nothing otherwise.
  ///
  /// - Returns: The backups of the transaction's files that someone has edited since.
  static func undoInterrupted(in folder: Checkout) throws -> [String] {
    let transaction = FileTransaction(in: folder)
    let backups = try transaction.backUpEdits()
    try transaction.undo()
    return backups
  }

  func apply(_ changes: [String: Change]) throws {
    guard !changes.isEmpty else { return }
    let interrupts = Interrupts.block()
    defer { interrupts.unblock() }
    do {
      try stage(changes)
      for path in changes.keys.sorted() { try install(changes[path] ?? .remove, at: path) }
      try files.removeItem(at: folder.url(Self.journal))
    } catch {
      try undo()
      let cause = (error as? CommandError)?.message ?? error.localizedDescription
      throw CommandError.environment("nothing was changed in \(folder.root.path): \(cause)")
    }
    try? files.removeItem(at: folder.url(Self.staging))
    for (path, change) in changes where change == .remove { removeEmptyFolders(above: path) }
  }

  func stage(_ changes: [String: Change]) throws {
    for (path, change) in changes {
      switch change {
      case .write(let text): try folder.write(text, to: new(path))
      case .copy(let source): try files.copyItem(at: folder.url(source), to: createParentFolder(for: new(path)))
      case .remove: break
      }
    }
    try folder.write(changes.filter { $0.value != .remove }.keys.sorted().json(), to: Self.journal)
  }

  func install(_ change: Change, at path: String) throws {
    guard !folder.isFolder(path) else { throw CommandError.environment("\(path) should be a file, but is a folder") }
    if (try? files.attributesOfItem(atPath: folder.url(path).path)) != nil { try move(path, to: old(path)) }
    if change != .remove { try move(new(path), to: path) }
  }

  private func writtenPaths() throws -> [String] {
    try JSONDecoder().decode([String].self, from: Data(folder.bytes(of: Self.journal)))
  }

  private func backUpEdits() throws -> [String] {
    func date(of path: String) -> Date? {
      (try? files.attributesOfItem(atPath: folder.url(path).path))?[.modificationDate] as? Date
    }
    guard let start = date(of: Self.journal) else { return [] }
    let backups = folder.newBackupFolder(named: "interrupted-update")
    let displaced = try writtenPaths().filter { !folder.exists(new($0)) } + folder.entries(in: old(""))
    return try Set(displaced).sorted().filter { !folder.isFolder($0) && date(of: $0) ?? start > start }.map { path in
      try files.copyItem(at: folder.url(path), to: createParentFolder(for: "\(backups)/\(path)"))
      return "\(backups)/\(path)"
    }
  }

  /// Every step can be repeated, so an interrupted undo is finished by the next one.
  private func undo() throws {
    if folder.exists(Self.journal) {
      for path in try writtenPaths() {
        if !folder.exists(new(path)), folder.exists(path) { try move(path, to: new(path)) }
        removeEmptyFolders(above: path)
      }
      for path in folder.entries(in: old("")) where !folder.isFolder(old(path)) { try move(old(path), to: path) }
      try files.removeItem(at: folder.url(Self.journal))
    }
    if folder.exists(Self.staging) { try files.removeItem(at: folder.url(Self.staging)) }
  }

  private func new(_ path: String) -> String { "\(Self.staging)/new/\(path)" }
  private func old(_ path: String) -> String { "\(Self.staging)/old/\(path)" }

  private func move(_ path: String, to other: String) throws {
    guard try rename(folder.url(path).path, createParentFolder(for: other).path) != 0 else { return }
    throw CommandError.environment("cannot move \(path) to \(other): \(String(cString: strerror(errno)))")
  }

  /// Creates the folder of a file, and returns the file's URL.
  private func createParentFolder(for path: String) throws -> URL {
    _ = try folder.makeFolder(path.split(separator: "/").dropLast().joined(separator: "/"))
    return folder.url(path)
  }

  private func removeEmptyFolders(above path: String) {
    var parents = path.split(separator: "/").dropLast()
    while !parents.isEmpty, rmdir(folder.url(parents.joined(separator: "/")).path) == 0 { parents.removeLast() }
  }
}
