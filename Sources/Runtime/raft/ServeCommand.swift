import Cluster
import Console
import Foundation
import Vocabulary

/// `lab cluster serve`: runs a single server in this process.
struct ServeCommand {
  private let plan: NodeConfiguration
  /// Whether the process exits when its parent does.
  private let endsWithParent: Bool

  init(_ words: [String]) throws {
    let arguments = try Arguments(
      words, of: "cluster serve", flags: ["--end-with-parent", "--join", "--trust-folder"],
      values: [
        "--id", "--servers", "--data", "--redis", "--status", "--cluster", "--groups", "--lesson", "--password-file",
        "--spare-delay", "--listen",
      ],
      help: CommandName.raft.helpCommand)
    try arguments.refuseOperands(after: 0)
    endsWithParent = arguments.has("--end-with-parent")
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
      var plan = try NodeConfiguration(
        ServerID(number), of: arguments.text("--cluster") ?? "raft", at: try Address.list(list), redis: redis,
        folder: folder)
      plan.isJoining = arguments.has("--join")
      plan.groups = groups
      plan.lesson = lesson
      plan.password = password
      plan.spareDelay = .milliseconds(spareDelay)
      plan.trustsFolder = arguments.has("--trust-folder")
      if let text = arguments.text("--status") { plan.status = try Address(text) }
      if let text = arguments.text("--listen") { plan.listen = try Address(text) }
      self.plan = plan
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
    if groups > 1, LessonServers.haveOwnFormat { throw CommandError.failed(OwnFormat.refusal(of: "--groups")) }
    return groups
  }

  func run() throws {
    configureAllocator()
    if endsWithParent { Thread.detachNewThread(endWithInput) }
    try LessonServers.eventLoop(of: plan.lesson)?(self)
  }

  func serve<Server: ProcessServer>(_ type: Server.Type) throws {
    var plan = plan
    if LessonServers.haveOwnFormat { plan.ownFormat = try OwnFormat() }
    let node = try Node<Server>(plan) { LogOutput.print($0) }
    while true { try node.turn() }
  }
}

/// Exits when standard input closes, which happens when the parent process exits.
private func endWithInput() {
  while let data = try? FileHandle.standardInput.read(upToCount: 64), !data.isEmpty {}
  exit(0)
}
