import Console
import Foundation

// Determines why a build failed. Code is blamed only on evidence, so an unrecognized failure is an environment error.

// MARK: Failures of the machine

extension CompilerOutput {
  private static let fullDisk = "the disk is full"

  private static let machineFailurePatterns: KeyValuePairs = [
    fullDisk: ["No space left on device"],
    "the disk quota is exceeded": ["quota exceeded"],
    "the compiler or the linker was killed, possibly for lack of memory": [
      "due to signal 9", "due to signal 15", "command: Killed", "command: Terminated",
    ],
    "there is not enough memory": ["out of memory", "Cannot allocate memory"],
    "a file is not accessible": [
      "Permission denied", "Operation not permitted", "Read-only file system", "Input/output error",
      "Stale file handle",
    ],
    "a resource limit is exceeded (see `ulimit -a`)": [
      "Too many open files", "Resource temporarily unavailable", "File too large", "due to signal 24",
      "due to signal 25",
    ],
  ]

  /// The machine failure that the tools report, if any.
  package var machineFailure: String? {
    // An import writes to the module cache, so an I/O error can have a source location.
    let ioErrors = headings.filter { $0.contains(/error: (unable to|cannot|error) (open|clos|writ|rename)/) }
    let lines = toolErrors + ioErrors
    for (cause, messages) in Self.machineFailurePatterns {
      if lines.contains(where: { $0.containsAny(of: messages) }) { return cause }
    }
    return nil
  }

  /// Throws if the machine caused the failure of a build that wrote to `folder`.
  package func throwIfMachineFailed(_ exitStatus: ChildProcess.ExitStatus, in folder: URL) throws {
    if let machineFailure { throw failure("the build failed because \(machineFailure)") }
    // On a full disk, the error may be missing from the log too.
    if errors.isEmpty, Platform.freeMebibytes(at: folder) == 0 {
      throw failure("the build failed because \(Self.fullDisk)")
    }
    if exitStatus == .signalled(SIGKILL) { throw failure("the build was killed, possibly for lack of memory") }
  }

  /// Whether the course's tests cannot import Swift Testing or expand its macros.
  var isTestingMissing: Bool {
    headings.contains {
      $0.hasPrefix("Tests/") && $0.containsAny(of: ["no such module 'Testing'", "'TestingMacros' not found"])
    }
  }

  /// The first line of each error.
  var headings: [Substring] { errors.map { $0.prefix { !$0.isNewline } } }

  private func failure(_ cause: String) -> CommandError {
    .environment(screenful.isEmpty ? "\(cause); it printed nothing" : "\(cause):\n\(screenful)")
  }
}

// MARK: Stale products

extension CompilerOutput {
  /// Errors about a compiled module or a macro plugin. They are reported in whichever file happens to need it.
  private static let loadErrors = [
    "missing required module", "module compiled with", "compiled module", "malformed module", "failed to load module",
    "failed to build module", "could not build", "error: module file", "module cache path", "from plugin",
    "external macro implementation",
  ]
  private static let symbolErrors = [
    "undefined symbol", "Undefined symbol", "undefined reference", "duplicate symbol", "multiple definition",
  ]

  /// Whether the linker found no definition of a symbol, or several.
  package var hasSymbolErrors: Bool { toolErrors.contains { $0.containsAny(of: Self.symbolErrors) } }

  /// Whether a build from scratch might succeed: an error is about a file that an earlier build has left.
  var suggestsStaleProducts: Bool {
    let product = /\.(o|pcm|swiftmodule|db)['":]/
    return hasSymbolErrors || toolErrors.contains { $0.contains(product) }
      || (headings + toolErrors).contains { $0.containsAny(of: Self.loadErrors) }
  }
}

// MARK: Errors in the code

extension CompilerOutput {
  /// The package's source files and folders that the errors point to.
  var suspectFiles: [String] {
    let locatedFiles = headings.filter { !$0.containsAny(of: Self.loadErrors) }.map { $0.prefix { $0 != ":" } }
    let path = #/(?:^|[\s'"(\[@])((?:Labs|Sources|Tests)/[^'":]+)/#
    // Swift Build names the files of every failed command, whatever the cause.
    let namedFiles = toolErrors.filter { !$0.containsBytes("nonzero exit code") }.flatMap {
      $0.matches(of: path).map(\.1)
    }
    return (locatedFiles.filter { $0.starts(with: path) } + namedFiles).map(String.init)
  }

  /// The errors that name modules instead of files: the linker's, and SwiftPM's for two files with the same name.
  private var moduleErrors: [Substring] {
    hasSymbolErrors ? toolErrors : toolErrors.filter { $0.containsBytes("multiple producers") }
  }

  /// Whether the errors point to any of the package's code.
  var concernsCode: Bool { !suspectFiles.isEmpty || !moduleErrors.isEmpty }

  /// The error for a failure that is not attributed to the code under test.
  var environmentError: CommandError {
    let advice = "check the file for changes, and `swift --version` (\(Toolchain.pinnedVersion) is tested)"
    guard let file = files.first, !file.hasPrefix("Labs/") else {
      return failure("the build failed, but no error points to your code")
    }
    return failure("the build failed in \(file), not in your code; \(advice)")
  }

  /// Throws unless an error points to the code of these lessons, or to code that a changed signature there can break.
  package func requireEvidence(against lessons: [Lesson], in checkout: Checkout) throws {
    let affected = Lesson.all.filter { $0.stack.contains(where: lessons.contains) }
    // A symbol names its module either plainly or, if it is mangled, after the length of the name.
    let plainNames = lessons.map { "\($0.name)." }
    let mangledNames = lessons.map { "\($0.name.count)\($0.name)" }
    let names = plainNames + mangledNames + lessons.map(\.testTarget)
    if moduleErrors.contains(where: { $0.containsAny(of: names) }) { return }
    guard try Set(suspectFiles).contains(where: { try checkout.module(at: $0, uses: affected) }) else {
      throw environmentError
    }
  }
}

extension Checkout {
  /// Whether the module that contains a path is a lab, is one of these lessons or its suite, or imports one of them.
  fileprivate func module(at path: String, uses lessons: [Lesson]) throws -> Bool {
    if path.hasPrefix("Labs/") { return true }
    let topFolder = path.split(separator: "/").prefix(2).joined(separator: "/")
    let folder = Layout.module(containing: path).map(Layout.folder) ?? topFolder
    if lessons.contains(where: { [$0.sourceFolder, $0.testFolder].contains(folder) }) { return true }
    return try sources(in: folder).contains { $0.text.containsAny(of: lessons.map { "import \($0.name)\n" }) }
  }
}

extension StringProtocol {
  fileprivate func containsAny(of texts: [String]) -> Bool { texts.contains(where: containsBytes) }
}
