/// A path of an archive, split into names, that does not lead out of the archive.
struct SubmittedPath: Hashable {
  /// The names of the folders, and of the file at last; at least one.
  let components: [String]

  init(_ rawPath: String) throws(Omission) {
    // Some packers on Windows write a backslash between names.
    let parts = rawPath.split(omittingEmptySubsequences: false) { $0 == "/" || $0 == "\\" }
    guard parts.first?.isEmpty == false, parts.first?.contains(":") == false else { throw .absolutePath }
    guard !parts.contains("..") else { throw .pathTraversal }
    components = parts.filter { !$0.isEmpty && $0 != "." }.map(String.init)
    guard !components.isEmpty else { throw .invalidName }
  }

  var name: String { components[components.count - 1] }
  var text: String { components.joined(separator: "/") }
  var isSwift: Bool { name.hasSuffix(".swift") }

  /// The folder that it lies in.
  var folder: [String] { components.dropLast() }

  /// That folder and those around it, the outermost first.
  var ancestors: [[String]] { components.indices.dropFirst().map { Array(components[..<$0]) } }
}

extension String {
  /// Whether any disk takes the text as a name, and any terminal shows it as it is.
  var isPortableName: Bool { utf8.count <= 200 && self == printable && !contains { "\u{FFFD}\"\\".contains($0) } }

  /// The text with a replacement character for all that is not seen, such as what moves a terminal's cursor.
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
