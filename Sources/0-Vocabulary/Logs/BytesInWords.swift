/// Formats bytes for traces and reports.
extension Collection<UInt8> {
  /// The size with its unit, such as `1 byte` or `2 bytes`.
  package var sizeInWords: String { count.inBytes }

  /// The bytes as quoted text if they are at most 12 printable ASCII characters with no spaces, and nil otherwise.
  package var shortText: String? {
    guard count <= 12, allSatisfy({ (0x21...0x7E).contains($0) }) else { return nil }
    return "\"\(String(decoding: self, as: UTF8.self))\""
  }

  /// Describes a command or result without knowing its encoding. Short text is quoted. Anything else is described by
  /// its size and any embedded text, such as a store's keys and values: `11 bytes with "x" "1"`.
  package var contentInWords: String {
    if let shortText { return shortText }
    guard count <= 32 else { return sizeInWords }
    let texts = split { $0 <= 0x20 }.compactMap { $0.shortText }
    return texts.isEmpty ? sizeInWords : "\(sizeInWords) with \(texts.joined(separator: " "))"
  }
}

extension Int {
  /// This number as a size, such as `1 byte` or `2 bytes`.
  package var inBytes: String { self == 1 ? "1 byte" : "\(self) bytes" }
}
