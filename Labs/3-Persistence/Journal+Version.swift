extension Journal {
  /// The format version that the server reads and writes.
  static var version: Int { version(of: signature) ?? 0 }

  /// Returns the version digit of a file's signature, or nil if the file does not begin with a valid signature.
  static func version(of bytes: [UInt8]) -> Int? {
    let name = signature.dropLast()
    guard bytes.count > name.count, bytes.starts(with: name) else { return nil }
    let digit = Int(bytes[name.count]) - Int(UInt8(ascii: "0"))
    return (1...9).contains(digit) ? digit : nil
  }
}
