extension Journal {
  /// The version of the format that this release writes.
  static var version: Int { version(of: signature) ?? 0 }

  /// The version in a file's signature, if it is newer than this release's.
  static func newerVersion(of bytes: [UInt8]) -> Int? {
    version(of: bytes).flatMap { $0 > version ? $0 : nil }
  }

  /// The digit at the end of a file's signature. Nil if the file does not begin with the signature of any version.
  private static func version(of bytes: [UInt8]) -> Int? {
    let name = signature.dropLast()
    guard bytes.count > name.count, bytes.starts(with: name) else { return nil }
    let digit = Int(bytes[name.count]) - Int(UInt8(ascii: "0"))
    return (1...9).contains(digit) ? digit : nil
  }
}
