import Checkers
import Holes
import Simulator
import Vocabulary

/// Decides whether a message that a test wrote could have come from the servers under test. A message that some
/// correct implementation never sends is *foreign*; see `ScriptedInput`.
extension CheckedCluster {
  /// Makes `inject` record its messages as the run's input.
  ///
  /// - Parameter allowsForeign: whether foreign messages are delivered. Otherwise the first one ends the scenario.
  mutating func recordInjections(allowingForeign allowsForeign: Bool) {
    willInject = { cluster, message, sender, receiver throws(Violation) in
      let kind = "\(sender)'s \(message.kind)"
      guard let description = cluster.foreignDescription(of: message, from: sender, to: receiver) else {
        let explanation = "The test wrote \(kind). Your own servers can send such a message too."
        InputRecorder.current?.record(ScriptedInput(explanation: explanation, isForeign: false))
        return
      }
      guard allowsForeign else {
        throw Violation(.convention(.coverage), "A scenario that checks only safety cannot use \(description).")
      }
      useForeignInput(description)
    }
  }

  /// Returns whether some correct design never sends this message.
  package func isForeign(_ message: Message, from sender: ServerID, to receiver: ServerID) -> Bool {
    foreignDescription(of: message, from: sender, to: receiver) != nil
  }

  /// Describes what makes a message foreign. Returns nil if the servers under test can send it, whatever their design.
  private func foreignDescription(of message: Message, from sender: ServerID, to receiver: ServerID) -> String? {
    if status(receiver)?.configuration == nil, !simulation.configuration.voters.contains(sender) {
      return "a message from \(sender), which is not a member"
    }
    switch message {
    case .appendEntries(let request): return foreignDescription(of: request, to: receiver)
    case .installSnapshot(let chunk):
      guard Server.compactsLog else { return "a message of a later lesson" }
      return chunk.offset == 0 && chunk.isLast ? nil : "a snapshot in several chunks"
    case .requestVote(let request), .requestVoteInTransfer(let request):
      return request.last.term < request.term ? nil : "a candidate that already has entries from its term"
    case .requestVoteReply(let reply) where reply.granted: return nil
    case .requestVoteReply, .appendEntriesReply, .installSnapshotReply:
      return canSendRefusal(message) ? nil : "a reply that answers none of your requests"
    default: return nil
    }
  }

  /// A leader may send one entry at a time, always send the rest of its log, or limit the commit index by the request.
  /// It may also start from the beginning of its log, and so never cause a conflict.
  private func foreignDescription(of request: AppendEntries, to receiver: ServerID) -> String? {
    let previous = request.previous
    let log = log(receiver)
    if request.entries.count > 1 { return "a request with several entries" }
    if previous.index.distance(to: request.commitIndex) > request.entries.count {
      return "a request that ends before its commit index"
    }
    if previous == .origin, request.entries.isEmpty, log.isEmpty { return nil }
    let lastTerm = request.entries.last?.term ?? previous.term
    if lastTerm != request.term {
      return "a request that ends before the entries of its term"
    }
    return log.holds(previous) ? nil : "a request that does not continue its receiver's log"
  }

  /// Returns whether a message is a refusal that a server under test gives to a request from an earlier term. Some
  /// designs drop such a request instead.
  private func canSendRefusal(_ reply: Message) -> Bool {
    let heartbeat = AppendEntries(term: 1, previous: .origin, commitIndex: .zero)
    let metadata = SnapshotMetadata(last: at(1, 1), configuration: Configuration(voters: [1, 2, 3]))
    let request: Message
    switch reply {
    case .requestVoteReply: request = .requestVote(RequestVote(term: 1, last: .origin))
    case .appendEntriesReply(let reply) where reply.outcome == .refused: request = .appendEntries(heartbeat)
    case .installSnapshotReply(let reply) where reply.outcome == .refused:
      request = .installSnapshot(InstallSnapshot(term: 1, snapshot: metadata, offset: 0, data: [], isLast: true))
    default: return false
    }
    // Move a new server to term 2, and check how it replies to the request from term 1.
    return withoutCoverage {
      Holes.ignoring {
        var server = try? Server.boot(1, in: metadata.configuration, settings: Settings(), from: DiskImage()).0
        _ = server?.receive(.requestVote(RequestVote(term: 2, last: .origin)), from: 2)
        let effects = server?.receive(request, from: 3) ?? []
        return effects.contains { if case .send(let message, _) = $0 { message.kind == reply.kind } else { false } }
      }
    }
  }
}
