import Availability
import Cluster
import Console
import Foundation
import KeyValue
import LeaderElection
import LogReplication
import Membership
import Persistence
import Reads
import Snapshots
import Vocabulary

/// `lab cluster serve`: runs a single server in this process.
struct Serving {
  /// The last lesson that `run` has a server for, and the default for `--lesson`.
  static let lastLesson = 8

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
    let groups = try arguments.number("--groups", atLeast: 1, atMost: 1000) ?? 1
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
    try arguments.number("--lesson", atLeast: 1, atMost: lastLesson) ?? lastLesson
  }

  func run(on terminal: Terminal) throws {
    if endsWithParent { Thread.detachNewThread(endWithInput) }
    switch plan.lesson {
    case 1: try serve(WithStore<WithoutTransfers<WithoutChanges<WithoutLog<ElectingServer>>>>.self, terminal)
    case 2, 3: try serve(WithStore<WithoutTransfers<WithoutChanges<ReplicatingServer>>>.self, terminal)
    case 4: try serve(WithStore<WithoutTransfers<WithoutChanges<CompactingServer>>>.self, terminal)
    case 5, 6: try serve(WithStore<WithoutTransfers<ReconfigurableServer>>.self, terminal)
    case 7: try serve(WithStore<AvailableServer>.self, terminal)
    case 8: try serve(Durable<ReadingServer<Batched<RedisStore>, AvailableServer>>.self, terminal)
    default: throw CommandError.environment("this program was built without the servers of lesson \(plan.lesson)")
    }
  }

  /// Adds lesson 6's service and lesson 3's persistence to a server of lessons 1 to 7.
  private typealias WithStore<Server: LeadershipTransferring> = Durable<ServiceServer<Batched<RedisStore>, Server>>

  private func serve<Server: ProcessServer>(_ type: Server.Type, _ terminal: Terminal) throws {
    let node = try Node<Server>(plan) { terminal.note($0) }
    while true { try node.turn() }
  }
}

/// Exits when standard input closes, which happens when the parent process exits.
private func endWithInput() {
  while let data = try? FileHandle.standardInput.read(upToCount: 64), !data.isEmpty {}
  exit(0)
}
