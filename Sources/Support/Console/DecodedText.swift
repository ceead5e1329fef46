import Foundation

/// The text of a file that a spreadsheet or an editor has saved, in whichever encoding it chose.
package struct DecodedText {
  package let text: String
  /// The name of the encoding, for the roster report.
  package let encoding: String
  /// Whether the file is not Unicode and no encoding was specified, so that the most plausible one was chosen.
  package private(set) var isEncodingAssumed = false

  /// The legacy encodings by name, the most common first. Foundation has no constants for some of them.
  package static let legacyEncodings: KeyValuePairs<String, String.Encoding> = [
    "windows-1252": .windowsCP1252, "macintosh": .macOSRoman, "windows-1250": .windowsCP1250,
    "ibm850": .init(rawValue: 0x8000_0410), "windows-1251": .windowsCP1251, "shift_jis": .shiftJIS,
    "euc-kr": .init(rawValue: 0x8000_0422),
    "gb18030": .init(rawValue: 0x8000_0632), "big5": .init(rawValue: 0x8000_0A03),
    "windows-1253": .windowsCP1253, "windows-1254": .windowsCP1254, "iso-8859-2": .isoLatin2,
  ]

  /// Decodes a file. `legacy` names the encoding to use if the file is not Unicode.
  ///
  /// - Parameter penalty: scores a candidate decoding, if the encoding has to be guessed. The lowest score wins.
  package init(_ bytes: [UInt8], legacy: String? = nil, penalty: (String) -> Int = \.garbledNameCount)
    throws(Unreadable)
  {
    if let (name, encoding) = Self.wideEncoding(of: bytes) {
      guard let text = Self.decode(bytes[...], encoding) else { throw .damaged("invalid \(name)") }
      try self.init(text, name)
    } else if let text = String(validating: bytes, as: UTF8.self) {
      try self.init(text, "UTF-8")
    } else {
      let candidates = Self.legacyEncodings.filter { legacy == nil || $0.key == legacy }.compactMap { name, encoding in
        Self.decodeLines(bytes, encoding).map { (name: name, text: $0, score: penalty($0)) }
      }
      guard let best = candidates.min(by: { $0.score < $1.score }) else {
        throw Unreadable("it is not text in \(legacy ?? "a known encoding"); save it as CSV in UTF-8")
      }
      try self.init(best.text, best.name)
      isEncodingAssumed = legacy == nil
    }
  }

  private init(_ text: String, _ encoding: String) throws(Unreadable) {
    // DOS programs end a file with control-Z.
    var scalars = text.unicodeScalars.filter { $0 != "\u{FEFF}" }[...]
    while scalars.last == "\u{1A}" || scalars.last == "\0" { scalars.removeLast() }
    guard !scalars.contains("\0") else { throw Unreadable("it is not a text file") }
    self.text = String(scalars)
    self.encoding = encoding
  }

  /// Recognizes UTF-16 and UTF-32 by their byte order mark, or by the null bytes of ASCII characters.
  private static func wideEncoding(of bytes: [UInt8]) -> (String, String.Encoding)? {
    if bytes.starts(with: [0xFF, 0xFE, 0, 0]) { return ("UTF-32", .utf32LittleEndian) }
    if bytes.starts(with: [0, 0, 0xFE, 0xFF]) { return ("UTF-32", .utf32BigEndian) }
    let nulls = [0, 1].map { first in stride(from: first, to: bytes.count, by: 2).count { bytes[$0] == 0 } }
    if bytes.starts(with: [0xFF, 0xFE]) { return ("UTF-16", .utf16LittleEndian) }
    if bytes.starts(with: [0xFE, 0xFF]) { return ("UTF-16", .utf16BigEndian) }
    guard max(nulls[0], nulls[1]) > bytes.count / 8 else { return nil }
    return ("UTF-16", nulls[1] > nulls[0] ? .utf16LittleEndian : .utf16BigEndian)
  }

  /// Decodes each line by itself, because rows in a legacy encoding are sometimes appended to a UTF-8 file.
  private static func decodeLines(_ bytes: [UInt8], _ encoding: String.Encoding) -> String? {
    let lines = bytes.split(separator: 0x0A, omittingEmptySubsequences: false)
      .map { String(validating: $0, as: UTF8.self) ?? decode($0, encoding) }
    return lines.contains(nil) ? nil : lines.compactMap(\.self).joined(separator: "\n")
  }

  private static func decode(_ bytes: ArraySlice<UInt8>, _ encoding: String.Encoding) -> String? {
    // On Linux, `String(data:encoding:)` decodes Mac OS Roman incorrectly.
    NSString(data: Data(bytes), encoding: encoding.rawValue).map { $0 as String }
  }
}

extension String {
  /// Like `garbledNameCount`, but for sentences, in which punctuation between words is normal.
  package var garbledWordCount: Int {
    let symbols = CharacterSet(charactersIn: "§¶†“”‘’„‚«»‹›•°±¬½¼¾²³€£¥©®™¿¡")
    return split { $0.isASCII && !$0.isLetter || "–—…×÷·´\u{A0}".contains($0) }
      .map { $0.trimmingCharacters(in: symbols) }.joined(separator: " ").garbledNameCount
  }

  /// The number of words in a list of names that look like the result of decoding with the wrong encoding.
  package var garbledNameCount: Int {
    unicodeScalars.split { $0.isASCII && !$0.properties.isAlphabetic || $0 == "\u{A0}" }.count { word in
      let nonASCII = word.filter { !$0.isASCII }
      guard !nonASCII.isEmpty, !"–—".unicodeScalars.contains(where: { word.elementsEqual([$0]) }) else { return false }
      let letters = word.filter { $0 != "’" }
      let isLatin = nonASCII.allSatisfy { $0.value < 0x250 || $0 == "’" }
      // A Latin word has some ASCII letters, and a word in another script has none.
      let mixesScripts = isLatin ? nonASCII.count == word.count && word.count > 1 : nonASCII.count < word.count
      let hasInnerCapital = zip(letters, letters.dropFirst()).contains {
        $0.properties.isLowercase && $1.properties.isUppercase && !($0.isASCII && $1.isASCII)
      }
      // Chinese and Korean text looks like half-width kana in Shift JIS, and Chinese like partly Hangul in EUC-KR.
      let hangul = word.count { (0xAC00...0xD7A3).contains($0.value) }
      let isGarbledCJK = word.contains { (0xFF61...0xFF9F).contains($0.value) } || hangul > 0 && hangul < word.count
      return isGarbledCJK || mixesScripts || hasInnerCapital || !letters.allSatisfy(\.properties.isAlphabetic)
    }
  }
}
