import Console

/// The output of a failed build, with duplicate errors removed and errors in the student's files listed first.
package struct CompilerOutput {
  /// The output, with paths made relative to the package.
  private let text: String
  /// The distinct errors, starting with those in the student's files.
  private let errors: [String]

  /// The maximum number of bytes to read. Source code can make the compiler print unbounded output.
  private static let most = 512 << 10

  package init(_ output: String, of package: String) {
    let beginning = String(decoding: output.utf8.prefix(Self.most), as: UTF8.self)
    text = beginning.replacing(package.hasSuffix("/") ? package : package + "/", with: "")
    let errors = Self.errors(in: text)
    self.errors = errors.filter { $0.hasPrefix("Labs/") } + errors.filter { !$0.hasPrefix("Labs/") }
  }

  /// The number of lines in a screenful.
  private static let screen = 40

  /// The files with errors in them, the student's first, relative to the package.
  package var files: [String] {
    var files: [String] = []
    for file in errors.map({ String($0.prefix { $0 != ":" }) }) where !files.contains(file) { files.append(file) }
    return files
  }

  /// All errors. If none can be parsed, the last lines of the output, excluding progress lines.
  package var summary: String {
    guard errors.isEmpty else { return errors.joined(separator: "\n\n") }
    return text.lines.filter { !$0.starts(with: #/\[\d+/\d+\]|Building for/#) }.suffix(30).joined(separator: "\n")
  }

  /// As many errors as fit on a screen, and the number of remaining ones.
  package var screenful: String {
    var lines = 0
    let shown = errors.prefix { error in
      defer { lines += error.lines.count + 1 }
      return lines == 0 || lines + error.lines.count <= Self.screen
    }
    guard shown.count < errors.count else { return summary }
    return shown.joined(separator: "\n\n") + "\n\n… and \(counted(errors.count - shown.count, "more error"))"
  }

  /// Whether the build reported a full disk.
  var saysDiskIsFull: Bool { text.contains("No space left on device") }

  /// Whether the system killed the compiler or the linker, as it does when memory runs out.
  package var saysToolWasKilled: Bool {
    errors.isEmpty && text.contains(/due to signal (9|15)\b|unable to execute command: (Killed|Terminated)/)
  }

  /// Whether the course's tests cannot import Swift Testing or expand its macros.
  var saysTestingIsMissing: Bool {
    errors.contains { error in
      let heading = error.prefix { !$0.isNewline }
      return heading.hasPrefix("Tests/")
        && (heading.contains("no such module 'Testing'") || heading.contains("'TestingMacros' not found"))
    }
  }

  /// Extracts the distinct errors from the output, each with its source excerpt.
  private static func errors(in text: String) -> [String] {
    var errors: [String] = []
    var known: Set<String> = []
    var error: [Substring] = []
    func finish() {
      let text = error.joined(separator: "\n")
      if !error.isEmpty, known.insert(text).inserted { errors.append(text) }
      error = []
    }
    let (diagnostic, letter) = (/\S[^:]*:\d+:\d+: (error|warning|note|remark):/, /[A-Za-z]/)
    for line in text.lines {
      if error.count == 1, line.hasPrefix("`- "), let origin = line.prefixMatch(of: /`- (.+?:\d+:\d+): note:/) {
        // An error inside a macro, such as `#expect`, is followed by the place where the macro is used.
        error = [error[0].replacing(/^macro expansion .+?:\d+:\d+/, with: origin.1)]
      } else if let heading = line.prefixMatch(of: diagnostic) {
        finish()
        if heading.1 == "error" { error = [line] }
      } else if line.isEmpty || line.starts(with: "[") || line.starts(with: letter) {
        finish()
      } else if !error.isEmpty {
        error.append(line)
      }
    }
    finish()
    return errors
  }
}
