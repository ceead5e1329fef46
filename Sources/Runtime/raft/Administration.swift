import Cluster
import Console

/// `lab cluster status`, `add` and so on: what an administrator asks of a cluster that runs.
struct Administration {
  static let orders = [
    "status", "add", "remove", "replace", "learners", "transfer", "snapshot", "settings", "set", "reset",
  ]

  /// The servers that `lab cluster` starts.
  private static let localServers = "127.0.0.1:6401,127.0.0.1:6402,127.0.0.1:6403"

  private let words: [String]
  private let addresses: [Address]
  private let isForced: Bool
  private let group: Int
  private let password: Password?

  init(_ words: [String]) throws {
    let arguments = try Arguments(
      words, of: "cluster \(words[0])", flags: ["--force"], values: ["--at", "--group", "--password-file"],
      help: CommandName.raft.helpCommand)
    self.words = arguments.operands
    password = try arguments.password()
    isForced = arguments.has("--force")
    group = try arguments.number("--group", atLeast: 0) ?? 0
    do throws(ClusterFailure) {
      addresses = try Address.alternatives(arguments.text("--at") ?? Self.localServers)
    } catch {
      throw CommandError.usage(error.description)
    }
  }

  func run(on terminal: Terminal) throws {
    if words[0] == "reset", !isForced { try askTwice(terminal) }
    try Self.report(try Administrator.execute(words, in: group, atOneOf: addresses, password: password), on: terminal)
  }

  /// Prints what has become of an order. Each kind of outcome has an exit code of its own.
  static func report(_ outcome: AdminResult, on terminal: Terminal) throws {
    switch outcome.kind {
    case .done: try terminal.say(outcome.text.trimmed)
    case .failed: throw CommandError.failed(outcome.text)
    case .tooEarly: throw CommandError.environment(outcome.text)
    case .unknown: throw CommandError(kind: .unknown, message: outcome.text)
    }
  }

  /// A reset can lose what was committed, and can make two clusters of one.
  private func askTwice(_ terminal: Terminal) throws {
    terminal.note(
      """
      This server and those you have named will be the cluster, whatever the others hold. Entries that only lost servers
      held are gone, and lost servers that come back can form a second cluster. Shut the others down for good first.
      """)
    for question in ["Are the other servers shut down for good? (yes)", "Reset the cluster? (yes)"] {
      terminal.note(question)
      guard readLine() == "yes" else { throw CommandError.failed("nothing was changed") }
    }
  }
}
