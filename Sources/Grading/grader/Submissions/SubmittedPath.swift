/// A path in an archive, split into components. It cannot point outside the archive.
struct SubmittedPath: Hashable {
  /// The folder names, followed by the file name. Never empty.
  let components: [String]

  init(_ rawPath: String) throws(Omission) {
    // Some archivers on Windows separate components with backslashes.
    let parts = rawPath.split(omittingEmptySubsequences: false) { $0 == "/" || $0 == "\\" }
    guard parts.first?.isEmpty == false, parts.first?.contains(":") == false else { throw .absolutePath }
    guard !parts.contains("..") else { throw .pathTraversal }
    components = parts.filter { !$0.isEmpty && $0 != "." }.map(String.init)
    guard !components.isEmpty else { throw .invalidName }
  }

  var name: String { components[components.count - 1] }
  var text: String { components.joined(separator: "/") }
  var isSwift: Bool { name.hasSuffix(".swift") }

  /// The parent folder.
  var folder: [String] { components.dropLast() }

  /// All enclosing folders, outermost first.
  var ancestors: [[String]] { components.indices.dropFirst().map { Array(components[..<$0]) } }
}

extension String {
  /// Whether the text is a valid name on every file system, and is safe to print on a terminal.
  var isPortableName: Bool { utf8.count <= 200 && self == printable && !contains { "\u{FFFD}\"\\".contains($0) } }

  /// The text with a replacement character for each nonprinting character, such as a terminal control code.
  var printable: String {
    let scalars = unicodeScalars.map { scalar -> Unicode.Scalar in
      switch scalar.properties.generalCategory {
      case .control, .format, .lineSeparator, .paragraphSeparator, .privateUse, .surrogate, .unassigned: "\u{FFFD}"
      default: scalar
      }
    }
    return String(String.UnicodeScalarView(scalars))
  }
}
