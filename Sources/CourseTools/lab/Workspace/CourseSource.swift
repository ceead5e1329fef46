import Console
import Course
import Foundation

/// Where `lab init` gets the course from.
struct CourseSource {
  private enum Kind {
    case repository, folder, zip, tar
  }

  /// Top-level entries that belong to the person who worked in a folder, and not to the course.
  private static let personalFiles: Set = [".git", ".build", ".swiftpm", ".progress.json", ".replaced", ".hunt"]

  /// Lets git read another user's repository. Whoever names a course is about to run its code, and so trusts it.
  private static let safeDirectoryOptions = ["-c", "safe.directory=*"]

  /// The source as the user typed it.
  private let name: String
  /// A git URL, or an absolute path.
  private let location: String
  private let kind: Kind

  init(_ name: String) throws {
    self.name = name
    let local = Checkout(root: URL(filePath: name).resolvingSymlinksInPath())
    guard FileManager.default.fileExists(atPath: local.root.path) else {
      // Git takes `scheme://host/path` and `host:path`.
      guard name.prefix(while: { $0 != "/" }).contains(":") else {
        throw CommandError.usage("there is no file or folder \"\(name)\", and it is not a git URL")
      }
      location = name
      kind = .repository
      return
    }
    location = local.root.path
    if local.isFolder("") {
      kind = try Self.hasCommits(local) ? .repository : .folder
    } else {
      kind = try Self.kind(ofArchive: name)
    }
  }

  /// Whether a folder is the top of a git repository with at least one commit.
  private static func hasCommits(_ folder: Checkout) throws -> Bool {
    let isBareRepository = folder.exists("HEAD") && folder.isFolder("objects")
    guard folder.exists(".git") || isBareRepository else { return false }
    guard let git = Git(of: folder) else { return false }
    return try git.output(of: safeDirectoryOptions + ["rev-list", "--all", "--max-count=1"])?.isEmpty != true
  }

  private static func kind(ofArchive name: String) throws -> Kind {
    if name.lowercased().hasSuffix(".zip") { return .zip }
    if [".tar", ".tar.gz", ".tgz"].contains(where: name.lowercased().hasSuffix) { return .tar }
    throw CommandError.usage("\(name) is not a folder or an archive (.zip, .tar, .tar.gz or .tgz)")
  }
}

// MARK: Fetching

extension CourseSource {
  /// Puts the course below an empty folder, and returns it.
  func fetch(into staging: URL, on terminal: Terminal) throws -> Checkout {
    let folder = try Folder(staging).makeFolder("course")
    let log = staging.appending(path: "log.txt")
    switch kind {
    case .repository: try clone(to: folder, log: log, on: terminal)
    case .folder: try copy(to: folder)
    case .zip: try run("unzip", ["-q", location, "-d", folder.path], log: log)
    case .tar: try run("tar", ["-xf", location, "--no-same-owner", "-C", folder.path], log: log)
    }
    guard kind != .repository else { return try requireCourse(Checkout(root: folder)) }
    let course = try requireCourse(unwrapped(folder))
    for name in Self.personalFiles { try? FileManager.default.removeItem(at: course.url(name)) }
    try commit(course, on: terminal)
    return course
  }

  private func clone(to folder: URL, log: URL, on terminal: Terminal) throws {
    terminal.printStatus("Cloning \(name) …")
    // Git does not pass its own settings to the process that reads the source.
    let isLocal = location.hasPrefix("/") || location.hasPrefix("file://")
    let options = isLocal ? ["--no-local", "--upload-pack", "git -c 'safe.directory=*' upload-pack"] : []
    // On a terminal, git can ask for a password.
    try run(
      "git", ["clone", "--quiet"] + options + ["--", location, folder.path], log: terminal.showsProgress ? nil : log)
    guard location.hasPrefix("/"), let git = Git(of: Checkout(root: URL(filePath: location))),
      try git.output(of: Self.safeDirectoryOptions + ["--no-optional-locks", "status", "--porcelain"])?.isEmpty == false
    else { return }
    terminal.printStatus("\(name) has uncommitted changes. The workspace contains only its last commit.")
  }

  private func copy(to folder: URL) throws {
    let source = try requireCourse(unwrapped(URL(filePath: location)))
    for name in try FileManager.default.contentsOfDirectory(atPath: source.root.path)
    where !Self.personalFiles.contains(name) {
      try FileManager.default.copyContents(at: source.url(name), to: folder.appending(path: name))
    }
  }

  /// The folder itself, or the single folder in which an archive wraps its files.
  private func unwrapped(_ folder: URL) throws -> Checkout {
    let names = try FileManager.default.contentsOfDirectory(atPath: folder.path)
      .filter { !$0.hasPrefix(".") && $0 != "__MACOSX" }
    return Checkout(root: names.count == 1 ? folder.appending(path: names[0]) : folder)
  }

  private func requireCourse(_ checkout: Checkout) throws -> Checkout {
    guard checkout.isCourse, checkout.isFolder("Labs") else {
      throw CommandError.usage(
        "\(name) is not a RaftLabs course: expected its Package.swift and Labs/ at the top level")
    }
    return checkout
  }

  /// Records the original files. `lab reset` restores them from git if it has no other source.
  private func commit(_ course: Checkout, on terminal: Terminal) throws {
    let settings = ["user.name=lab init", "user.email=lab@localhost", "commit.gpgsign=false"].flatMap { ["-c", $0] }
    let commands = [["init"], ["add", "--all"], settings + ["commit", "--no-verify", "--message", "Add the course"]]
    if let git = Git(of: course), try commands.allSatisfy({ try git.output(of: $0) != nil }) { return }
    terminal.printStatus(
      "Warning: git is missing or failed, so `lab reset` may be unable to restore the original files.")
  }

  /// Runs a system program. Without a log it uses the terminal.
  private func run(_ name: String, _ arguments: [String], log: URL?) throws {
    guard let program = Toolchain.onPath(name) else {
      throw CommandError.environment("reading \(self.name) needs `\(name)`, which is not on the PATH; install it")
    }
    var environment = ProcessInfo.processInfo.environment
    if log != nil { environment["GIT_TERMINAL_PROMPT"] = "0" }
    let child = ChildProcess(
      program: program, arguments: arguments, environment: environment, output: log.map { .file($0) } ?? .terminal)
    guard try child.run() != .exited(0) else { return }
    let output = log.flatMap { try? String(contentsOf: $0, encoding: .utf8) }.map {
      ":\n\($0.trimmed.excerpt(of: 1000))"
    }
    throw CommandError.environment("\(name) cannot read \(self.name)\(output ?? "")")
  }
}
