import Digest
import Foundation

/// The secret that the servers and clients of a cluster share.
public struct Password: Sendable {
  let bytes: [UInt8]

  private static let maxLength = 1024

  /// Creates a password of 1 to 1,024 bytes, with no control characters and no leading or trailing space.
  ///
  /// - Throws: `ClusterFailure` if the text does not meet these requirements.
  public init(_ text: String) throws(ClusterFailure) { try self.init(Array(text.utf8), source: "the password") }

  /// Reads a password from a one-line file, ignoring a byte order mark and trailing line breaks.
  ///
  /// - Throws: `ClusterFailure` if the file cannot be read or does not contain a valid password.
  public init(contentsOfFile path: String) throws(ClusterFailure) {
    let source = "the password file \(path)"
    guard let file = fopen(path, "rb") else {
      throw ClusterFailure("cannot open \(source): \(String(cString: strerror(errno)))")
    }
    defer { fclose(file) }
    var buffer = [UInt8](repeating: 0, count: 2 * Self.maxLength)
    let count = fread(&buffer, 1, 2 * Self.maxLength, file)
    guard ferror(file) == 0 else { throw ClusterFailure("cannot read \(source): \(String(cString: strerror(errno)))") }
    var bytes = buffer.prefix(count)
    if bytes.starts(with: [0xEF, 0xBB, 0xBF]) { bytes.removeFirst(3) }
    while bytes.last == 0x0A || bytes.last == 0x0D { bytes.removeLast() }
    try self.init(Array(bytes), source: source)
  }

  private init(_ bytes: [UInt8], source: String) throws(ClusterFailure) {
    guard !bytes.isEmpty else { throw ClusterFailure("\(source) is empty") }
    guard bytes.count <= Self.maxLength else { throw ClusterFailure("\(source) exceeds \(Self.maxLength) bytes") }
    guard String(validating: bytes, as: UTF8.self) != nil, bytes.allSatisfy({ $0 >= 0x20 }) else {
      throw ClusterFailure("\(source) must be one line of UTF-8 text, without tabs or other control characters")
    }
    guard bytes.first != 0x20, bytes.last != 0x20 else { throw ClusterFailure("\(source) begins or ends with a space") }
    self.bytes = bytes
  }

  /// Whether `attempt` is this password.
  func matches(_ attempt: [UInt8]) -> Bool {
    attempt.count <= Self.maxLength && SHA256.digest(of: attempt).equalsInConstantTime(SHA256.digest(of: bytes))
  }
}

extension Password: CustomStringConvertible, CustomReflectable {
  /// A placeholder, so that printing a `NodeConfiguration` does not reveal the secret.
  public var description: String { "(hidden)" }
  /// A mirror without children, for the same reason.
  public var customMirror: Mirror { Mirror(self, children: []) }
}

extension [UInt8] {
  /// Compares two digests in a time that does not depend on where they differ.
  func equalsInConstantTime(_ other: [UInt8]) -> Bool {
    count == other.count && zip(self, other).reduce(0) { $0 | ($1.0 ^ $1.1) } == 0
  }
}
