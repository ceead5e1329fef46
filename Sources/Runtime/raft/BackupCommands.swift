import Cluster
import Console
import Foundation
import Vocabulary

/// `lab cluster verify` and `restore`. Both only read the backup, and neither uses the network.
enum BackupCommands {
  /// Checks a backup and describes its contents.
  static func verify(_ commandLine: [String], on terminal: Terminal) throws {
    let arguments = try Arguments(commandLine, of: "cluster verify", help: CommandName.raft.helpCommand)
    let backup = try read(arguments, usage: "verify BACKUP")
    try terminal.printLine("\(arguments.operands[0]) is a valid backup of \(backup.server)")
    try describe(backup, on: terminal)
    try terminal.printLine(
      """
      Not checked: that the service can decode the snapshot and apply the commands.
      To check that, run `\(CommandName.raft.command) restore`, start the service on the new folder
      at an unused address, and query it.
      """)
  }

  private static func describe(_ backup: Backup, on terminal: Terminal) throws {
    try terminal.printLine("  service: \(backup.services.only?.name ?? "unknown (\(backup.services.names))")")
    for line in backup.summary { try terminal.printLine("  \(line)") }
  }

  /// Creates the data folder of a new single-server cluster from a backup.
  static func restore(_ commandLine: [String], on terminal: Terminal) throws {
    let arguments = try Arguments(
      commandLine, of: "cluster restore", flags: ["--trust-folder"],
      values: ["--data", "--id", "--cluster", "--min-position"],
      help: CommandName.raft.helpCommand)
    let usage = "restore BACKUP --data FOLDER"
    guard let folder = arguments.text("--data") else {
      throw CommandError.usage("expected \(CommandName.raft.command) \(usage)")
    }
    let number: Int? = try arguments.number("--id", atLeast: 1, atMost: 64)
    var minPosition: Int? = try arguments.number("--min-position", atLeast: 1, atMost: 1 << 62)
    var backup = try read(arguments, usage: usage)
    // Positions may be fencing tokens. The time in microseconds exceeds the lost ones, even after an earlier restore.
    if backup.services == [.typed], minPosition == nil { minPosition = Int(Date.now.timeIntervalSince1970 * 1e6) }
    if let minPosition {
      guard backup.services.contains(.typed) else {
        throw CommandError.usage(
          "--min-position is for \(ServiceKind.typed.name), but the backup belongs to \(backup.services.names): omit it"
        )
      }
      backup.raisePosition(to: minPosition)
    }
    guard (try? FileManager.default.contentsOfDirectory(atPath: folder))?.allSatisfy({ $0 == "lost+found" }) ?? true
    else { throw CommandError.failed("\(folder) is not empty: choose a new folder") }
    let source = URL(filePath: arguments.operands[0]).resolvingSymlinksInPath().pathComponents
    guard
      !URL(filePath: folder).deletingLastPathComponent().resolvingSymlinksInPath().pathComponents.starts(with: source)
    else { throw CommandError.failed("\(folder) is inside the backup: choose a folder elsewhere") }
    let id = number.map { ServerID($0) } ?? backup.server
    let cluster = arguments.text("--cluster") ?? backup.cluster
    try backup.restore(to: folder, as: id, of: cluster)

    try terminal.printLine("Created a new cluster in \(folder), with \(id) as its only server")
    try describe(backup, on: terminal)
    try terminal.printLine(startAdvice(for: backup, in: folder, as: id, of: cluster))
    guard backup.services.contains(.typed), minPosition == nil else { return }
    terminal.printStatus(
      """
      warning: if this is a RaftNode service, it will use the positions of lost commands again. If they are fencing
      tokens, restore with --min-position N instead, where N exceeds every position that was used.
      """)
  }

  /// How to start the restored server.
  private static func startAdvice(for backup: Backup, in folder: String, as id: ServerID, of cluster: String) -> String
  {
    let groups = backup.groups == 1 ? "" : ", \(backup.groups) groups"
    let program =
      "run your service's program as server \(id.number) of cluster \(quoted(cluster)), with the folder "
      + "\(quoted(folder))\(groups) and only its own address"
    guard backup.services.contains(.keyValue) else { return "To start it, \(program)" }
    var options = ["--id", "\(id.number)", "--servers", "\(id.number)=HOST:PORT", "--redis", "HOST:PORT"]
    options += ["--data", folder]
    if cluster != "raft" { options += ["--cluster", cluster] }
    if backup.groups != 1 { options += ["--groups", "\(backup.groups)"] }
    if backup.lesson != LessonServers.last { options += ["--lesson", "\(backup.lesson)"] }
    let command = "\(CommandName.raft.command) serve \(options.map(quoted).joined(separator: " "))"
    guard backup.services != [.keyValue] else { return "To start it: \(command)" }
    return """
      The kind of service cannot be determined from this backup, and the wrong program can destroy the restored data.
      If it is your own service, \(program)
      Only if it is the built-in key-value store: \(command)
      """
  }

  /// Quotes a word for the shell if necessary.
  private static func quoted(_ word: String) -> String {
    word.wholeMatch(of: /[A-Za-z0-9_=:.\/-]+/) != nil ? word : "'\(word.replacing("'", with: #"'\''"#))'"
  }

  private static func read(_ arguments: Arguments, usage: String) throws -> Backup {
    guard !LessonServers.hasOwnFormat else { throw CommandError.failed(OwnFormat.refusal(of: "a backup")) }
    guard let folder = arguments.operands.first else {
      throw CommandError.usage("expected \(CommandName.raft.command) \(usage)")
    }
    try arguments.rejectOperands(after: 1)
    var isFolder: ObjCBool = false
    guard FileManager.default.fileExists(atPath: folder, isDirectory: &isFolder), isFolder.boolValue else {
      throw CommandError.failed("\(folder) is not a folder: give the path of a copy of a server's data folder")
    }
    // A shared lock keeps a server from starting in the folder, and works on a read-only copy.
    let lock = FileHandle(forReadingAtPath: "\(folder)/\(DiskWrite.lockFile)")
    defer { try? lock?.close() }
    if let lock, flock(lock.fileDescriptor, LOCK_SH | LOCK_NB) != 0, errno == EWOULDBLOCK {
      throw CommandError.failed("a server is running in \(folder): stop it, and copy the folder")
    }
    let files = try files(in: URL(filePath: folder))
    do throws(ClusterFailure) {
      return try Backup(files, in: folder, trusting: arguments.has("--trust-folder"))
    } catch {
      throw CommandError.failed(error.description)
    }
  }

  /// The files that a server would read from a folder.
  private static func files(in folder: URL) throws -> [String: [UInt8]] {
    var files: [String: [UInt8]] = [:]
    var current = folder
    do {
      for name in try FileManager.default.contentsOfDirectory(atPath: folder.path) where DiskWrite.isNameOfFile(name) {
        current = folder.appending(path: name).resolvingSymlinksInPath()
        guard try current.resourceValues(forKeys: [.isRegularFileKey]).isRegularFile == true else { continue }
        files[name] = Array(try Data(contentsOf: current))
      }
    } catch {
      throw CommandError.environment("cannot read \(current.path): \(error.localizedDescription)")
    }
    return files
  }
}
