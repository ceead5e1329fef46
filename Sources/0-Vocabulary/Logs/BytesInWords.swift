/// Bytes in the words of traces and reports.
extension Collection<UInt8> {
  /// How many there are: `1 byte`, `2 bytes`.
  package var sizeInWords: String { count.inBytes }

  /// The text that they are, in quotation marks, if they are one and short.
  package var shortText: String? {
    guard count <= 12, allSatisfy({ (0x21...0x7E).contains($0) }) else { return nil }
    return "\"\(String(decoding: self, as: UTF8.self))\""
  }

  /// A command or a result of any state machine: its text, or its size and the texts between its numbers, which are a
  /// store's keys and values: `11 bytes with "x" "1"`.
  package var contentInWords: String {
    if let shortText { return shortText }
    guard count <= 32 else { return sizeInWords }
    let texts = split { $0 <= 0x20 }.compactMap { $0.shortText }
    return texts.isEmpty ? sizeInWords : "\(sizeInWords) with \(texts.joined(separator: " "))"
  }
}

extension Int {
  /// This many bytes: `1 byte`, `2 bytes`.
  package var inBytes: String { self == 1 ? "1 byte" : "\(self) bytes" }
}
