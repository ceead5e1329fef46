import Cluster
import Console
import Foundation
import Synchronization
import Vocabulary

/// `lab cluster`: runs a local cluster, with one process per server, until it is interrupted.
struct LocalCluster {
  /// The value of `--servers`, if given.
  private let requestedCount: Int?
  private let groups: Int
  private let data: String?
  private let killInterval: Int?
  private let lesson: Int
  private let trustsFolder: Bool
  private let password: (secret: Password, file: String)?

  /// Student repositories do not have this folder.
  private static let exampleClient = "Sources/Runtime/visits"
  /// How long a server that the user has killed stays down.
  private static let downtime = 30

  init(_ commandLine: [String]) throws {
    let arguments = try Arguments(
      commandLine, of: "cluster", flags: ["--trust-folder"],
      values: ["--servers", "--groups", "--data", "--kill-every", "--lesson", "--password-file"],
      help: CommandName.raft.helpCommand)
    try arguments.rejectOperands(after: 0)
    requestedCount = try arguments.number("--servers", atLeast: 1, atMost: LocalFolders.maxServers)
    groups = try ServeCommand.groups(in: arguments)
    killInterval = try arguments.number("--kill-every", atLeast: 1, unit: "s")
    lesson = try ServeCommand.lesson(in: arguments)
    trustsFolder = arguments.has("--trust-folder")
    data = arguments.text("--data")
    password = try arguments.password().map { ($0, arguments.text("--password-file") ?? "") }
  }

  func run(on terminal: Terminal) throws {
    let folder = try folder()
    defer { if data == nil { try? FileManager.default.removeItem(at: folder) } }
    let folders = LocalFolders(in: folder)
    let servers = try servers(in: folder, folders, terminal)
    let joining = servers.map(\.number).filter(folders.isJoining)
    if joining.isEmpty { try printBanner(servers, in: folder, on: terminal) }
    installSignalHandlers()
    for server in servers {
      server.groups = groups
      server.lesson = lesson
      server.password = password
      server.trustsFolder = trustsFolder
      server.isJoining = joining.contains(server.number)
      // Redirect the log, which would otherwise corrupt the live display.
      if LiveStatus.isSupported(on: terminal) { server.log = folder.appending(path: "S\(server.number).txt") }
      try start(server, terminal)
    }
    defer { for server in servers { server.stop() } }
    if !joining.isEmpty {
      try add(joining, to: servers, folders, terminal)
      try printBanner(servers, in: folder, on: terminal)
    }
    try supervise(servers, on: terminal)
  }

  /// Starts a server. Without the live display, it logs the process ID, so that the user can kill the server.
  private func start(_ server: LocalServer, _ terminal: Terminal) throws {
    try server.start()
    if !LiveStatus.isSupported(on: terminal) { terminal.printStatus("S\(server.number) has pid \(server.pid)") }
  }

  private func printBanner(_ servers: [LocalServer], in folder: URL, on terminal: Terminal) throws {
    try terminal.printLine("\(counted(servers.count, "server")), with data in \(folder.path)\n")
    for server in servers {
      try terminal.printLine(
        "  S\(server.number)   redis-cli -p \(server.redisPort)   http://127.0.0.1:\(server.statusPort)"
          + "   \(server.address)")
    }
    if !ServerFeature.entries.isSupported(byLesson: lesson) {
      try terminal.printLine("\nLesson \(lesson)'s servers only elect a leader; they cannot store keys yet.")
    } else if password == nil, FileManager.default.fileExists(atPath: Self.exampleClient) {
      try terminal.printLine(
        "\nExample Swift client (\(Self.exampleClient)): swift run visits \(servers[0].servers)")
    }
    try terminal.printLine(
      "A server that you kill restarts after \(Self.downtime) seconds. Press Ctrl-C to stop the cluster.\n")
  }

  /// The servers to start: those whose data folders still exist, and new ones, which join the cluster if there is one.
  private func servers(in folder: URL, _ folders: LocalFolders, _ terminal: Terminal) throws -> [LocalServer] {
    let all = try LocalServer.cluster(of: try folders.count(requestedCount), in: folder)
    for number in all.map(\.number) {
      if folders.isNew(number) {
        guard ServerFeature.membership.isSupported(byLesson: lesson) else {
          throw CommandError.usage(
            "\(folder.path) contains a smaller cluster, and adding servers requires lesson "
              + "\(ServerFeature.membership.lesson)")
        }
        try folders.setJoining(true, number)
      } else if folders.isLost(number) {
        terminal.printStatus(
          "Not starting S\(number): its data folder is missing, so it has lost its votes. To replace it, run "
            + "`\(CommandName.raft.command) remove \(number)` and restart the cluster with one more server.")
      }
    }
    return all.filter { !folders.isLost($0.number) }
  }

  /// Adds the joining servers as voters. After a minute, this continues in the background.
  private func add(_ joining: [Int], to servers: [LocalServer], _ folders: LocalFolders, _ terminal: Terminal) throws {
    terminal.printStatus("Adding \(joining.map { "S\($0)" }.joined(separator: ", ")) to the existing cluster.")
    Thread.detachNewThread { [addresses = servers.map(\.redisAddress), password = password?.secret] in
      for number in joining {
        // An earlier attempt, even in an earlier run, may have succeeded without a reply.
        let wasAdded = AdminResult.failed("\(ChangeAnswer.Refusal.alreadyMember(ServerID(number)))")
        while case let outcome = try? Administrator.execute(
          ["ADD", "\(number)"], atOneOf: addresses, password: password),
          outcome?.kind != .done, outcome != wasAdded
        { Thread.sleep(forTimeInterval: 0.2) }
        try? folders.setJoining(false, number)
      }
    }
    let end = MonotonicInstant.now + .seconds(60)
    while joining.contains(where: folders.isJoining), !isShuttingDown.load(ordering: .relaxed) {
      try requireRunning(servers)
      guard MonotonicInstant.now < end else {
        return terminal.printStatus("The new servers are not voters yet. They are still being added in the background.")
      }
      Thread.sleep(forTimeInterval: 0.1)
    }
  }

  private func requireRunning(_ servers: [LocalServer]) throws {
    guard let server = servers.first(where: \.hasExited), !isShuttingDown.load(ordering: .relaxed) else { return }
    throw CommandError.failed("S\(server.number) exited: \(server.exitMessage ?? "see its output above")")
  }

  private func folder() throws -> URL {
    let name = "raft-\(ProcessInfo.processInfo.processIdentifier)"
    let folder = data.map { URL(filePath: $0) } ?? FileManager.default.temporaryDirectory.appending(path: name)
    do {
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    } catch {
      throw CommandError.environment("cannot create the folder \(folder.path): \(error.localizedDescription)")
    }
    return folder
  }

  /// Restarts the servers that the user has killed, once their downtime is over. Throws if one has exited by itself.
  private func restartKilled(
    among servers: [LocalServer], at restarts: inout [Int: MonotonicInstant], _ terminal: Terminal
  ) throws {
    let ended = servers.filter(\.hasExited)
    try requireRunning(ended.filter { !$0.wasKilled })
    for server in ended where restarts[server.number] == nil && !LiveStatus.isSupported(on: terminal) {
      terminal.printStatus("S\(server.number) was killed")
    }
    restarts = ended.reduce(into: [:]) { $0[$1.number] = restarts[$1.number] ?? .now + .seconds(Self.downtime) }
    for server in ended where restarts[server.number].map({ $0 <= .now }) == true { try start(server, terminal) }
  }

  /// Runs until interrupted, periodically killing a server if `--kill-every` was given.
  private func supervise(_ servers: [LocalServer], on terminal: Terminal) throws {
    var nextKill = killInterval.map { MonotonicInstant.now + .seconds($0) }
    var restarts: [Int: MonotonicInstant] = [:]
    var status = LiveStatus(of: servers, on: terminal)
    while !isShuttingDown.load(ordering: .relaxed) {
      if LiveStatus.isSupported(on: terminal) { status.refresh() }
      Thread.sleep(forTimeInterval: 0.2)
      try restartKilled(among: servers, at: &restarts, terminal)
      guard let killInterval, let due = nextKill, due <= .now, let victim = servers.randomElement() else { continue }
      if !LiveStatus.isSupported(on: terminal) { terminal.printStatus("Killing S\(victim.number)") }
      victim.kill()
      if LiveStatus.isSupported(on: terminal) { status.refresh() }
      Thread.sleep(forTimeInterval: 1)
      try start(victim, terminal)
      nextKill = .now + .seconds(killInterval)
    }
  }
}

/// Whether SIGINT or SIGTERM has been received.
let isShuttingDown = Atomic(false)

/// Makes SIGINT and SIGTERM set `isShuttingDown` instead of terminating the process.
func installSignalHandlers() {
  for signal in [SIGINT, SIGTERM] { Foundation.signal(signal) { _ in isShuttingDown.store(true, ordering: .relaxed) } }
}
