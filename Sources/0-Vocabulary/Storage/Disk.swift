/// Where a server's files are kept, as its host uses it.
///
/// A change is only promised once a `sync` has come after it: a crash before that may leave it done, undone, or, of
/// bytes, done in part.
public protocol Disk {
  /// All files by name, as a server that starts now would find them.
  ///
  /// - Throws: `DiskFailure` if one cannot be read.
  func files() throws(DiskFailure) -> [String: [UInt8]]

  /// Makes a change.
  ///
  /// - Throws: `DiskFailure` if it cannot be made. Nothing is known about the disk then, and its server must stop.
  mutating func perform(_ write: DiskWrite) throws(DiskFailure)

  /// Makes all changes before it durable.
  ///
  /// - Throws: `DiskFailure` if that cannot be done. Nothing is known about the disk then, and its server must stop: to
  ///   try again would report success for what was lost the first time.
  mutating func sync() throws(DiskFailure)
}

/// A change to the files of a disk. To truncate, rename or remove a file that does not exist changes nothing.
public enum DiskWrite: Hashable, Sendable {
  /// Bytes at an offset of a file. The file is created if it does not exist, and grows as needed, with zeros up to the
  /// first byte.
  case bytes([UInt8], of: String, at: Int)
  /// The file ends after this many bytes. It is not made longer.
  case cut(String, to: Int)
  /// The file has another name, and takes the place of a file that has it already.
  case rename(String, to: String)
  /// The file is gone.
  case remove(String)

  /// The file that is changed, under its name before the change.
  public var file: String {
    switch self {
    case .bytes(_, let file, _), .cut(let file, _), .rename(let file, _), .remove(let file): file
    }
  }
}

/// The rule for names and offsets, the same for every disk.
extension DiskWrite {
  /// The file by which a disk in a folder sees that the folder is in use. No server has a file of this name.
  public static let lockFile = "lock"

  /// Whether a server's file can have this name. Every file system tells two such names apart, and none of them leads
  /// out of the server's folder.
  public static func isNameOfFile(_ name: String) -> Bool {
    func isLetterOrDigit(_ byte: UInt8) -> Bool { (0x61...0x7A).contains(byte) || (0x30...0x39).contains(byte) }
    func isMark(_ byte: UInt8) -> Bool { byte == 0x2D || byte == 0x2E || byte == 0x5F }
    guard let first = name.utf8.first, isLetterOrDigit(first), name.utf8.count <= 255 else { return false }
    var name = name
    return name != lockFile && name.withUTF8 { $0.allSatisfy { isLetterOrDigit($0) || isMark($0) } }
  }

  /// Checks that a disk can make the change at all.
  ///
  /// - Throws: `DiskFailure` if a file cannot have the name, or if an offset is negative.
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
  /// The change in a few words, as they would follow "the server …".
  public var description: String {
    switch self {
    case .bytes(let bytes, let file, let offset): "writes \(bytes.sizeInWords) to \(file) at offset \(offset)"
    case .cut(let file, let length): "truncates \(file) to \(length.inBytes)"
    case .rename(let file, let name): "renames \(file) to \(name)"
    case .remove(let file): "removes \(file)"
    }
  }
}

/// A disk failed to do what it was asked for.
public struct DiskFailure: Error, Hashable, CustomStringConvertible {
  /// What was tried, on which file, and what came of it.
  public let description: String

  /// A failure, in words for a person.
  public init(_ description: String) {
    self.description = description
  }
}
