import Cluster
import Console

/// `lab cluster status`, `add` and the other admin commands for a running cluster.
struct AdminSubcommand {
  static let names = [
    "status", "add", "remove", "replace", "learners", "transfer", "snapshot", "settings", "set", "reset",
  ]

  /// The default Redis addresses of `lab cluster`.
  private static let localServers = "127.0.0.1:6401,127.0.0.1:6402,127.0.0.1:6403"

  private let operands: [String]
  private let addresses: [Address]
  private let isForced: Bool
  private let group: Int?
  private let password: Password?

  init(_ commandLine: [String]) throws {
    let arguments = try Arguments(
      commandLine, of: "cluster \(commandLine[0])", flags: ["--force"], values: ["--at", "--group", "--password-file"],
      help: CommandName.raft.helpCommand)
    self.operands = arguments.operands
    password = try arguments.password()
    isForced = arguments.has("--force")
    group = try arguments.number("--group", atLeast: 0)
    do throws(ClusterFailure) {
      addresses = try Address.parseList(arguments.text("--at") ?? Self.localServers)
    } catch {
      throw CommandError.usage(error.description)
    }
  }

  func run(on terminal: Terminal) throws {
    if operands[0] == "reset", !isForced { try confirmReset(terminal) }
    // Most retries end within an election. Explain a longer wait, once for each reason.
    let quietUntil = MonotonicInstant.now + .seconds(2)
    var reasons: Set<String> = []
    let result = try Administrator.execute(operands, in: group, atOneOf: addresses, password: password) {
      if quietUntil < .now, reasons.insert($0).inserted { terminal.printStatus("Retrying: \($0)") }
    }
    try Self.report(result, on: terminal)
    guard case let groups = StatusFields(result.text)["differing_groups"], !groups.isEmpty else { return }
    terminal.printStatus("warning: \(groups)")
  }

  /// Prints the result of an admin command. Each kind of result has its own exit code.
  static func report(_ outcome: AdminResult, on terminal: Terminal) throws {
    switch outcome.kind {
    case .done: try terminal.printLine(outcome.text.trimmed)
    case .failed: throw CommandError.failed(outcome.text)
    case .tooEarly: throw CommandError.environment(outcome.text)
    case .unknown: throw CommandError(kind: .unknown, message: outcome.text)
    }
  }

  /// Asks for confirmation twice, because a reset can lose committed entries and split the cluster.
  private func confirmReset(_ terminal: Terminal) throws {
    terminal.printStatus(
      """
      This forces the listed servers to become the whole cluster. Entries stored only on other servers will be lost, and
      those servers can form a second cluster if they come back. Shut them down permanently before you continue.
      To try out a backup, use `\(CommandName.raft.command) restore` instead.
      """)
    for question in ["Are the other servers permanently shut down? (yes/no)", "Reset the cluster? (yes/no)"] {
      terminal.printStatus(question)
      guard readLine() == "yes" else { throw CommandError.failed("reset canceled; nothing was changed") }
    }
  }
}
