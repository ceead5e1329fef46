import Foundation

extension String {
  /// Reads a file that a user has saved: UTF-8, or UTF-16 or UTF-32 with a byte order mark. Nothing is guessed.
  ///
  /// - Parameters:
  ///   - legacy: the encoding that the user has named for files that are not Unicode.
  ///   - remedy: what the user can do about such a file.
  package init(reading file: URL, legacy: Encoding? = nil, remedy: String = "save it as UTF-8") throws(Unreadable) {
    var encoding = Encoding.utf8
    let text: String?
    do {
      text = try String(contentsOf: file, usedEncoding: &encoding)
    } catch {
      guard let data = try? Data(contentsOf: file) else { throw Unreadable(error.localizedDescription) }
      // On Linux, `String(data:encoding:)` decodes Mac OS Roman incorrectly.
      text = legacy.flatMap { NSString(data: data, encoding: $0.rawValue) as String? }
    }
    // Null bytes are valid UTF-8, but text does not have them.
    guard let text, !text.utf8.prefix(1024).contains(0) else {
      throw Unreadable("it is not \(legacy == nil ? "Unicode text" : "text in the named encoding"); \(remedy)")
    }
    self = text
  }
}
