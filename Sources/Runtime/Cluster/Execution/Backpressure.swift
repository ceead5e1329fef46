import Vocabulary

// A follower declines what it cannot hold: entries while it has a large backlog or no space, and snapshots while it
// cannot store them. The leader commits with the other followers, and this one catches up later.

extension Node {
  /// The bytes by which the backlogs of all groups together may grow.
  private static var maxBacklogGrowth: Int { 1 << 25 }

  /// The bytes of requests that a server may take in this round. A leader limits the entries that it has yet to apply,
  /// because it does not know how much data they hold.
  func requestAllowance(of hosted: HostedServer<Server>) -> Int {
    guard hosted.durable?.isLeader == true else { return 1 << 21 }
    return isWaitingForSpace ? 0 : min(1 << 21, min(space.step, 1 << 23) - hosted.space.use.unapplied)
  }

  /// Makes a server decline its leader's snapshot for a while if the data does not fit into memory.
  func checkSize(of chunk: InstallSnapshot, for hosted: HostedServer<Server>, from leader: ServerID) {
    let bytes = max(hosted.space.reports[leader]?.data ?? 0, chunk.offset + chunk.data.count)
    hosted.space.incoming = bytes
    let total = servers.reduce(0) { $0 + ($1 === hosted ? bytes : max($1.space.use.data, $1.space.incoming)) }
    guard total > space.maxData, hosted.snapshots.installationRetry == nil else { return }
    hosted.discardIncomingSnapshot()
    hosted.snapshots.installationRetry = configuration.now() + .seconds(5)
    log("warning: \(name(of: hosted)) is low on memory, and cannot install \(bytes) bytes of data", topic: .space)
  }

  /// Decides which servers decline the messages that are waiting for them.
  func applyBackpressure() {
    let growth = servers.reduce(0) { $0 + ($1.hasWork ? max(0, $1.space.use.unapplied - $1.space.oldBacklog) : 0) }
    isWaitingForSpace =
      servers.contains { $0.snapshots.unreleasedJob != nil || ($0.snapshots.isDue && $0.snapshots.failure == nil) }
      && (space.needsCompaction || disk.space.map { $0.free < $0.reserve } == true)
    for hosted in servers where !hosted.messages.isEmpty {
      if let retry = hosted.snapshots.installationRetry, retry <= configuration.now() {
        hosted.snapshots.installationRetry = nil
      }
      // The leader will resend a whole window, so wait until there is room for one, unless the quorum is waiting.
      let wasFull = hosted.backlog.isFull
      let limit = wasFull && !hosted.isNeededForQuorum ? Self.maxBacklogGrowth / 2 : Self.maxBacklogGrowth
      hosted.backlog.isFull = isWaitingForSpace || (hosted.hasWork && growth > limit)
      guard hosted.backlog.isFull, !wasFull, !isWaitingForSpace else { continue }
      log("\(name(of: hosted)) is declining new entries until it has applied more of its backlog", topic: .backlog)
    }
  }
}

extension HostedServer {
  /// Whether a waiting request shows that the leader has committed nothing without this server.
  fileprivate var isNeededForQuorum: Bool {
    guard let last = durable?.last.index else { return false }
    return messages.contains { if case .appendEntries(let sent) = $0.0 { sent.commitIndex <= last } else { false } }
  }

  /// An overfull server accepts entries only if its leader is as restrictive, and has committed none that it lacks.
  private func lacksSpace(for request: AppendEntries, from leader: ServerID) -> Bool {
    guard case let level = admission.shortage.level, level >= .overfull else { return false }
    return space.reports[leader]?.level ?? .none < level || request.commitIndex > server.status.last.index
  }

  /// Passes a leader's request to the server without its data, so that the server keeps following that leader. Returns
  /// nil if the server should receive the whole message.
  func decline(_ message: Message, from sender: ServerID, within credit: inout Int) -> [Effect]? {
    let cannotInstall = snapshots.installationRetry != nil
    switch message {
    case .appendEntries(let request)
    where backlog.isFull || cannotInstall || credit <= 0 || lacksSpace(for: request, from: sender):
      let heartbeat = AppendEntries(
        term: request.term, number: request.number, previous: request.previous, commitIndex: request.commitIndex)
      let step = server.receive(.appendEntries(heartbeat), from: sender)
      let effects = step.withoutMessages
      // Silence makes the leader abandon its transfer, so the next attempt gets its latest snapshot.
      guard !cannotInstall else { return effects }
      // An overfull server may never accept entries again, so a new leader must learn how far behind it is.
      if admission.shortage.level >= .overfull, request.previous.index > server.status.last.index { return step }
      // A refusal counts for CheckQuorum, but unlike a conflict it does not make the leader resend at once.
      return effects + [.send(.appendEntriesReply(request.reply(.refused, in: server.status.term)), to: sender)]
    case .appendEntries(let request):
      credit -= request.entries.reduce(0) { $0 + $1.size }
      return nil
    case .installSnapshot(let chunk) where cannotInstall:
      return server.receive(.installSnapshot(chunk.withoutData), from: sender).withoutMessages
    default: return nil
    }
  }
}

extension [Effect] {
  fileprivate var withoutMessages: [Effect] { filter { if case .send = $0 { false } else { true } } }
}
