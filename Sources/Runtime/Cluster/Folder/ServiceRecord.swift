/// The contents of the file `service`. `Notes/reference/formats.md` describes the format.
///
/// It is separate from `owner` because earlier releases reject an unknown line there, but ignore an unknown file.
struct ServiceRecord: Equatable {
  static let file = "service"
  static let format = 1
  private static let signature = "RaftLabs service, format"

  /// The kind of service whose data the folder contains, or nil if that is not certain.
  var kind: ServiceKind?
  /// Whether `raft restore` created the folder.
  var isRestored = false

  private var text: String {
    "\(Self.signature) \(Self.format)\nkind \(kind?.rawValue ?? "unknown")\nrestored \(isRestored)\n"
  }

  var bytes: [UInt8] { Array(text.utf8) }

  /// The format of a file, or nil if it does not begin with the signature.
  static func format(of bytes: [UInt8]) -> Int? {
    let found = words(in: bytes)
    let expected = words(in: Array(signature.utf8))
    return found.starts(with: expected) ? found.dropFirst(expected.count).first.flatMap { Int($0) } : nil
  }

  private static func words(in bytes: [UInt8]) -> [Substring] {
    String(decoding: bytes, as: UTF8.self).split { $0.isWhitespace || $0 == "\u{FEFF}" }
  }
}

extension ServiceRecord {
  /// Reads a file in the current format, or returns nil if it is damaged.
  init?(decoding file: [UInt8]) {
    let words = Self.words(in: file)
    self.init(kind: words.compactMap { ServiceKind(rawValue: String($0)) }.first, isRestored: words.last == "true")
    guard words == Self.words(in: bytes) else { return nil }
  }
}
