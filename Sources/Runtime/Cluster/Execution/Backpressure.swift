import Vocabulary

// A follower declines what it cannot hold: entries while it has a large backlog, and snapshots while it cannot store
// them. The leader commits with the other followers, and this one catches up later, from the log or from a snapshot.

extension Node {
  /// The bytes by which the backlogs of all groups together may grow.
  private static var maxBacklogGrowth: Int { 1 << 25 }

  /// Whether the logs must not grow, because a snapshot needs the disk's reserve. That space is freed when it ends.
  var isWaitingForSpace: Bool {
    servers.contains { $0.snapshots.unreleasedJob != nil } && disk.space.map { $0.free < $0.reserve } == true
  }

  /// Decides which servers decline the messages that are waiting for them.
  func applyBackpressure() {
    let growth = servers.reduce(0) { $0 + ($1.hasWork ? $1.backlog.growth : 0) }
    let isWaitingForSpace = isWaitingForSpace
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

  /// Passes a leader's request to the server without its data, so that the server keeps following that leader. Returns
  /// nil if the server should receive the whole message.
  func decline(_ message: Message, from sender: ServerID) -> [Effect]? {
    let cannotInstall = snapshots.installationRetry != nil
    switch message {
    case .appendEntries(let request) where backlog.isFull || cannotInstall:
      let heartbeat = AppendEntries(
        term: request.term, number: request.number, previous: request.previous, commitIndex: request.commitIndex)
      let effects = server.receive(.appendEntries(heartbeat), from: sender).withoutMessages
      // Silence makes the leader abandon its transfer, so the next attempt gets its latest snapshot.
      guard !cannotInstall else { return effects }
      // A refusal counts for CheckQuorum, but unlike a conflict it does not make the leader resend at once.
      return effects + [.send(.appendEntriesReply(request.reply(.refused, in: server.status.term)), to: sender)]
    case .appendEntries(let request):
      backlog.growth += request.entries.reduce(0) { $0 + $1.size }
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
