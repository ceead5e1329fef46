/// The storage in which a host keeps a server's files.
///
/// A change is durable only after a subsequent `sync`. If the server crashes before then, the change may or may not
/// survive, and a write of bytes may survive only in part.
public protocol Disk {
  /// Returns all files by name, as a server would find them if it started now.
  ///
  /// - Throws: `DiskFailure` if a file cannot be read.
  func files() throws(DiskFailure) -> [String: [UInt8]]

  /// Applies a change to the files.
  ///
  /// - Throws: `DiskFailure` if the change fails. The state of the disk is then unknown, and the server must stop.
  mutating func perform(_ write: DiskWrite) throws(DiskFailure)

  /// Makes all earlier changes durable.
  ///
  /// - Throws: `DiskFailure` if the sync fails. The state of the disk is then unknown, and the server must stop. A
  ///   retry could report success even though the data was lost.
  mutating func sync() throws(DiskFailure)
}

/// A change to the files on a disk. Truncating, renaming or removing a file that does not exist has no effect.
public enum DiskWrite: Hashable, Sendable {
  /// Write bytes at an offset. The file is created or extended as needed, and any gap before the offset is filled with
  /// zeros.
  case bytes([UInt8], of: String, at: Int)
  /// Truncate the file to this many bytes. A shorter file is left unchanged.
  case cut(String, to: Int)
  /// Rename the file, replacing any existing file with the new name.
  case rename(String, to: String)
  /// Delete the file.
  case remove(String)

  /// The name of the affected file. For a rename, this is the old name.
  public var file: String {
    switch self {
    case .bytes(_, let file, _), .cut(let file, _), .rename(let file, _), .remove(let file): file
    }
  }
}

/// Validation of names and offsets, shared by all disk implementations.
extension DiskWrite {
  /// The lock file that marks a data folder as in use. Servers cannot use this name for their own files.
  public static let lockFile = "lock"

  /// Returns whether a server may use this file name. Valid names are distinct on every file system, including
  /// case-insensitive ones, and cannot escape the server's folder.
  public static func isNameOfFile(_ name: String) -> Bool {
    func isLetterOrDigit(_ byte: UInt8) -> Bool { (0x61...0x7A).contains(byte) || (0x30...0x39).contains(byte) }
    func isMark(_ byte: UInt8) -> Bool { byte == 0x2D || byte == 0x2E || byte == 0x5F }
    guard let first = name.utf8.first, isLetterOrDigit(first), name.utf8.count <= 255 else { return false }
    var name = name
    return name != lockFile && name.withUTF8 { $0.allSatisfy { isLetterOrDigit($0) || isMark($0) } }
  }

  /// Validates the change.
  ///
  /// - Throws: `DiskFailure` if a file name is invalid or an offset is negative.
  public func check() throws(DiskFailure) {
    switch self {
    case .bytes(_, let name, let offset): try Self.check(name, at: offset)
    case .cut(let name, let length): try Self.check(name, at: length)
    case .rename(let name, let other):
      try Self.check(name)
      try Self.check(other)
    case .remove(let name): try Self.check(name)
    }
  }

  private static func check(_ name: String, at place: Int = 0) throws(DiskFailure) {
    guard isNameOfFile(name) else {
      throw DiskFailure(
        """
        "\(name)" is not a valid file name: use at most 255 characters from a to z, 0 to 9, "-", "_" and ".", start \
        with a letter or a digit, and avoid the reserved name "\(lockFile)"
        """)
    }
    guard place >= 0 else { throw DiskFailure("invalid offset \(place) in \(name): offsets must not be negative") }
  }
}

extension DiskWrite: CustomStringConvertible {
  /// A short description of the change that completes the sentence "The server …".
  public var description: String {
    switch self {
    case .bytes(let bytes, let file, let offset): "writes \(bytes.sizeInWords) to \(file) at offset \(offset)"
    case .cut(let file, let length): "truncates \(file) to \(length.inBytes)"
    case .rename(let file, let name): "renames \(file) to \(name)"
    case .remove(let file): "removes \(file)"
    }
  }
}

/// An error from a disk operation.
public struct DiskFailure: Error, Hashable, CustomStringConvertible {
  /// The operation, the file, and the cause of the failure.
  public let description: String

  /// Creates an error with a human-readable message.
  public init(_ description: String) {
    self.description = description
  }
}
