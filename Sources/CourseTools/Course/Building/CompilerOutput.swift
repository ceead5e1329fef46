import Console

/// What the compiler says about a build that failed: its own words, the student's files first, nothing twice.
package struct CompilerOutput {
  /// The output, without the path that leads to the package.
  private let text: String
  /// The errors, those in the student's files first, each once.
  private let errors: [String]

  /// How much of an output is read, in bytes. Code can make the compiler write without end.
  private static let most = 512 << 10

  package init(_ output: String, of package: String) {
    let beginning = String(decoding: output.utf8.prefix(Self.most), as: UTF8.self)
    text = beginning.replacing(package.hasSuffix("/") ? package : package + "/", with: "")
    let errors = Self.errors(in: text)
    self.errors = errors.filter { $0.hasPrefix("Labs/") } + errors.filter { !$0.hasPrefix("Labs/") }
  }

  /// How many lines fill a reader's screen.
  private static let screen = 40

  /// The files with errors in them, the student's first, relative to the package.
  package var files: [String] {
    var files: [String] = []
    for file in errors.map({ String($0.prefix { $0 != ":" }) }) where !files.contains(file) { files.append(file) }
    return files
  }

  /// All errors; the last lines if no error can be made out, but for those that tell how far the build is.
  package var summary: String {
    guard errors.isEmpty else { return errors.joined(separator: "\n\n") }
    return text.lines.filter { !$0.starts(with: #/\[\d+/\d+\]|Building for/#) }.suffix(30).joined(separator: "\n")
  }

  /// The first errors, as many as fill a screen, and how many more there are.
  package var screenful: String {
    var lines = 0
    let shown = errors.prefix { error in
      defer { lines += error.lines.count + 1 }
      return lines == 0 || lines + error.lines.count <= Self.screen
    }
    guard shown.count < errors.count else { return summary }
    return shown.joined(separator: "\n\n") + "\n\n… and \(counted(errors.count - shown.count, "error")) more"
  }

  /// Whether the build failed because there was no room to write.
  var saysDiskIsFull: Bool { text.contains("No space left on device") }

  /// Whether the system killed the compiler or the linker, as it does when memory runs out.
  package var saysToolWasKilled: Bool {
    errors.isEmpty && text.contains(/due to signal 9\b|unable to execute command: Killed/)
  }

  /// Whether the course's tests cannot import Swift Testing or expand its macros.
  var saysTestingIsMissing: Bool {
    errors.contains { error in
      let heading = error.prefix { !$0.isNewline }
      return heading.hasPrefix("Tests/")
        && (heading.contains("no such module 'Testing'") || heading.contains("'TestingMacros' not found"))
    }
  }

  /// The errors in an output, each once, with the lines of code that follow it.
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
      if let heading = line.prefixMatch(of: diagnostic) {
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
