import Console
import Foundation

/// The output of a build, with duplicate errors removed and errors in the student's files listed first.
package struct CompilerOutput {
  /// The output without colors, and with paths made relative to the package.
  private let text: String
  /// The distinct errors, starting with those in the student's files.
  let errors: [String]
  /// The errors without a line and column, such as those of SwiftPM and the linker.
  let toolErrors: [Substring]
  /// The error to show instead of all others, which it has caused.
  var braceError: String?

  /// The maximum number of bytes to read. Source code can make the compiler print unbounded output.
  private static let maxBytes = 512 << 10

  /// - Parameter folders: the folders that paths are made relative to.
  package init(_ output: String, of folders: String...) {
    let beginning = String(decoding: output.utf8.prefix(Self.maxBytes), as: UTF8.self).withoutEscapeSequences
    text = folders.reduce(beginning) { PathShortener(URL(filePath: $1)).shorteningPaths(in: $0) }
    toolErrors = Self.toolErrors(in: text)
    let errors = Self.errors(in: text)
    self.errors = errors.filter { $0.hasPrefix("Labs/") } + errors.filter { !$0.hasPrefix("Labs/") }
  }

  /// Reads a build's log, which may quote a source file that is not valid UTF-8.
  package init(contentsOf log: URL, of package: String) {
    let text = String(decoding: FileManager.default.contents(atPath: log.path) ?? Data(), as: UTF8.self)
    let lines = text.withoutEscapeSequences.lines
    // In a copied folder, Swift Build first warns about every product of the original.
    self.init(lines.filter { !$0.hasPrefix("warning: Stale file") }.joined(separator: "\n"), of: package)
  }

  /// The number of lines in a screenful.
  private static let screenHeight = 40

  /// The files with errors in them, the student's first, relative to the package.
  package var files: [String] {
    var files: [String] = []
    for file in errors.map({ String($0.prefix { $0 != ":" }) }) where !files.contains(file) { files.append(file) }
    return files
  }

  var warnings: [CompilerWarning] { text.lines.compactMap(CompilerWarning.init(parsing:)) }

  /// All errors with a source location. If there are none, the other errors, or else the last lines of the output.
  package var summary: String {
    guard errors.isEmpty else { return errors.joined(separator: "\n\n") }
    let lines = text.lines.filter { !$0.starts(with: #/\[\d+/\d+\]|Building for/#) }
    return (toolErrors.isEmpty ? lines.suffix(30) : toolErrors.prefix(30)).joined(separator: "\n")
  }

  /// As many errors as fit on a screen, and the number of remaining ones.
  package var screenful: String {
    if let braceError { return braceError }
    var lines = 0
    let shown = errors.prefix { error in
      defer { lines += error.lines.count + 1 }
      return lines == 0 || lines + error.lines.count <= Self.screenHeight
    }
    guard shown.count < errors.count else { return summary }
    return shown.joined(separator: "\n\n") + "\n\n… and \(counted(errors.count - shown.count, "more error"))"
  }

  /// Extracts the distinct `toolErrors`. Source excerpts are left out, because they can contain any text.
  private static func toolErrors(in text: String) -> [Substring] {
    let excerpt = /\s*\d*\s*\|/
    let diagnostic = #/\S[^:]*:\d+:\d+: |warning: /#
    let error = #/(\S[^"]*: )?(fatal error|[Ee]rror|LLVM ERROR): /#
    // The linkers' details, and what a compiler that crashed was working on.
    let detail = #/>>> |\S*ld(\.\w+)?: |Undefined symbols|duplicate symbol|  ".*", referenced from|\d+\.\tWhile /#
    var seen: Set<Substring> = []
    return text.lines.map { $0.prefix(1000) }.filter { line in
      guard seen.insert(line).inserted, !line.starts(with: excerpt), !line.starts(with: diagnostic) else {
        return false
      }
      return line.starts(with: error) || line.starts(with: detail) || line.containsBytes("): undefined reference to")
    }
  }

  /// Extracts the distinct errors from the output, each with its source excerpt.
  private static func errors(in text: String) -> [String] {
    var errors: [String] = []
    var seen: Set<String> = []
    var error: [Substring] = []
    func finish() {
      let text = error.joined(separator: "\n")
      if !error.isEmpty, seen.insert(text).inserted { errors.append(text) }
      error = []
    }
    let diagnostic = /\S[^:]*:\d+:\d+: (error|warning|note|remark):/
    let letter = /[A-Za-z]/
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

extension String {
  /// The text without a terminal's colors and hyperlinks. Swift Build 6.4 writes them to files too.
  var withoutEscapeSequences: String {
    utf8.contains(0x1B) ? replacing(/\e\[[0-9;?]*[A-Za-z]|\e\]8;[^\e\a\n]*(?:\e\\|\a)/, with: "") : self
  }
}
