import Cluster
import Console
import Foundation
import Vocabulary

/// `lab cluster serve`: runs a single server in this process.
struct ServeCommand {
  private let configuration: NodeConfiguration
  /// Whether the process exits when its parent does.
  private let exitsWithParent: Bool

  init(_ commandLine: [String]) throws {
    let arguments = try Arguments(
      commandLine, of: "cluster serve",
      flags: ["--allow-unauthenticated", "--end-with-parent", "--in-trial", "--join", "--trust-folder"],
      values: [
        "--id", "--servers", "--data", "--redis", "--status", "--cluster", "--groups", "--lesson", "--password-file",
        "--spare-delay", "--listen",
      ],
      help: CommandName.raft.helpCommand)
    try arguments.rejectOperands(after: 0)
    exitsWithParent = arguments.has("--end-with-parent")
    guard let number: Int = try arguments.number("--id", atLeast: 1, atMost: 64) else {
      throw CommandError.usage("cluster serve requires --id, this server's ID (1 to 64)")
    }
    let lesson = try Self.lesson(in: arguments)
    let groups = try Self.groups(in: arguments)
    let spareDelay: Int = try arguments.number("--spare-delay", atLeast: 0, atMost: 10) ?? 0
    let password = try arguments.password()
    guard let list = arguments.text("--servers"), let folder = arguments.text("--data") else {
      throw CommandError.usage("cluster serve requires --data FOLDER and --servers, as in 1=host:7101,2=host:7102")
    }
    do throws(ClusterFailure) {
      var redis: Address?
      if let text = arguments.text("--redis") { redis = try Address(text) }
      var configuration = try NodeConfiguration(
        ServerID(number), of: arguments.text("--cluster") ?? "raft", at: try Address.list(list), redis: redis,
        folder: folder)
      configuration.isJoining = arguments.has("--join")
      configuration.groups = groups
      configuration.lesson = lesson
      configuration.password = password
      configuration.allowsUnauthenticated = arguments.has("--allow-unauthenticated")
      configuration.hasTestHooks = arguments.has("--in-trial")
      configuration.spareDelay = .milliseconds(spareDelay)
      configuration.trustsFolder = arguments.has("--trust-folder")
      if let text = arguments.text("--status") { configuration.status = try Address(text) }
      if let text = arguments.text("--listen") { configuration.listen = try Address(text) }
      self.configuration = configuration
    } catch {
      throw CommandError.usage(error.description)
    }
  }

  /// The value of `--lesson`.
  static func lesson(in arguments: Arguments) throws -> Int {
    try arguments.number("--lesson", atLeast: 1, atMost: LessonServers.last) ?? LessonServers.last
  }

  /// The value of `--groups`.
  static func groups(in arguments: Arguments) throws -> Int {
    let groups = try arguments.number("--groups", atLeast: 1, atMost: 1000) ?? 1
    if groups > 1, LessonServers.hasOwnFormat { throw CommandError.failed(OwnFormat.refusal(of: "--groups")) }
    return groups
  }

  func run() throws {
    configureAllocator()
    StopSignals.install()
    if exitsWithParent { Thread.detachNewThread(exitWhenInputCloses) }
    try LessonServers.eventLoop(of: configuration.lesson)?(self)
  }

  func serve<Server: ProcessServer>(_ type: Server.Type) throws {
    var configuration = configuration
    if LessonServers.hasOwnFormat { configuration.ownFormat = try OwnFormat() }
    let node = try Node<Server>(configuration) { LogOutput.print($0) }
    StopSignals.isServing.store(true, ordering: .relaxed)
    // A signal that another thread handles does not interrupt the wait.
    while StopSignals.received.load(ordering: .relaxed) == 0 { try node.turn(waitingAtMost: .milliseconds(100)) }
    try node.handOverLeadership()
    LogOutput.print("\(configuration.id) is exiting on request")
    // Releasing the node would wait for a snapshot.
    withExtendedLifetime(node) { StopSignals.terminate() }
  }
}

/// Exits when standard input closes, which happens when the parent process exits.
private func exitWhenInputCloses() {
  while let data = try? FileHandle.standardInput.read(upToCount: 64), !data.isEmpty {}
  exit(0)
}
