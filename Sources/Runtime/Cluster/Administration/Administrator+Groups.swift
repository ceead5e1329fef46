import Vocabulary

extension Administrator {
  /// Executes an admin command on a cluster. `arguments` are the arguments of `RAFT`, such as `["ADD", "4"]`. Without a
  /// `group`, it covers every group that still needs it, so it can be repeated after a partial failure.
  ///
  /// Any server can forward a membership change or a leadership transfer to the leader, so for these commands the
  /// method tries each address in turn. All other commands apply to the server at the first address. After a temporary
  /// failure, it calls `onRetry`, and retries a membership change for a minute, and any other command for ten seconds.
  ///
  /// - Throws: `ClusterFailure` if no server responds, or their numbers of groups differ. The command was not sent.
  public static func execute(
    _ arguments: [String], in group: Int? = nil, atOneOf addresses: [Address], password: Password? = nil,
    onRetry: (String) -> Void = { _ in }
  ) throws(ClusterFailure) -> AdminResult {
    func execute(_ arguments: [String], in group: Int) throws(ClusterFailure) -> AdminResult {
      try Self.execute(arguments, inGroup: group, atOneOf: addresses, password: password, onRetry: onRetry)
    }
    guard group == nil, let command = AdminCommand(arguments), command.isForEachGroup,
      let count = try command.groupCount(at: addresses, password), count > 1
    else { return try execute(arguments, in: group ?? 0) }
    var (change, refusal, failure): (AdminResult?, AdminResult?, AdminResult?)
    var completed = 0
    for group in 0..<count {
      let start = MonotonicInstant.now
      let result = (try? execute(arguments, in: group)) ?? .tooEarly("no server responded")
      func status() -> StatusFields { StatusFields((try? execute(["STATUS"], in: group))?.text ?? "") }
      if result.kind == .done || command.isRedundant(result, status: status) {
        if result.kind == .done { change = result } else { refusal = result }
        completed += 1
      } else if failure == nil || result.kind != .failed {
        failure = AdminResult(kind: result.kind, text: "group \(group): \(result.text)")
        // The same obstacle would delay each of the remaining groups.
        guard result.kind == .failed, .now - start < Reset.timeout else { break }
      }
    }
    guard let failure else { return change.map { .done("\($0.text) (in all \(count) groups)") } ?? refusal ?? .done() }
    let progress =
      completed == 0 ? "" : ". The command is complete in \(completed) of \(count) groups, and can be repeated"
    return AdminResult(kind: change == nil ? failure.kind : .unknown, text: "\(failure.text)\(progress)")
  }
}

extension AdminCommand {
  /// The number of groups of the first server that responds, which names its last group when asked for a later one.
  /// Nil if the password is wrong. Throws if a membership change would miss groups that only some servers host.
  fileprivate func groupCount(at addresses: [Address], _ password: Password?) throws(ClusterFailure) -> Int? {
    var failures: [String] = []
    for address in addresses {
      do {
        let server = try Administrator(at: address, password: password, timeout: AdminCall.resultTimeout)
        let peers = changesMembers ? StatusFields(try server.execute(["STATUS"]).text)["differing_peers"] : ""
        guard peers.isEmpty else { throw ClusterFailure("\(peers): first give every server the same --groups") }
        return try server.execute([], in: .max).text.split(separator: " ").last.flatMap { Int($0) }.map { $0 + 1 }
      } catch { failures.append("\(error)") }
    }
    throw ClusterFailure(failures.isEmpty ? "no server address was given" : failures.joined(separator: "\n"))
  }

  /// Whether a result is the refusal of a group that is already in the requested state.
  fileprivate func isRedundant(_ result: AdminResult, status: () -> StatusFields) -> Bool {
    guard result.kind == .failed else { return false }
    return switch self {
    case .change(.add(let id)): result.text == "\(ChangeAnswer.Refusal.alreadyMember(id))"
    case .change(.remove(let id)): result.text == "\(ChangeAnswer.Refusal.notMember(id))"
    case .change: result.text == "\(ChangeAnswer.Refusal.unchanged)"
    case .transfer: result.text == "\(TransferAnswer.Refusal.leadsAlready)"
    case .reset(let voters): status().votingConfiguration == Configuration(voters: voters)
    default: false
    }
  }
}
