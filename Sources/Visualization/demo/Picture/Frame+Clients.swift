import Console
import ServerTable
import Simulator
import Vocabulary

// The rows for the clients and for the messages in flight.

extension Frame {
  private enum Width {
    static let name = 5
    static let call = 24
    static let time = 8
  }

  /// A client's row: its pending call with the elapsed time, and the outcome of its previous call.
  func line(for id: ClientID) -> Line {
    let calls = cluster.calls
    let last = calls.last { $0.client == id && $0.outcome != nil }
    let mark = sides.mark(of: id, servers, cluster.world.network)
    var line = Line(" \(id)\(mark)".padded(to: Width.name), .strong)
    if let call = calls.last(where: { $0.client == id && $0.outcome == nil }) {
      let time = call.time(until: cluster.now).inMilliseconds
      line.add(cluster.request(of: call), in: Width.call)
      line.add("\(time) ms", time > 100 ? .warning : .plain, atRightOf: Width.time)
    } else {
      line.add("", in: Width.call + Width.time)
    }
    guard let last else { return line }
    let time = last.time(until: cluster.now).inMilliseconds
    line.add("  last: ", .faint)
    line.add(
      "\(cluster.request(of: last)) -> \(cluster.answer(to: last))", last.outcome.isDone ? .faint : .bad,
      in: width - line.width - Width.time)
    line.add("\(time) ms", time > 100 ? .warning : .faint, atRightOf: Width.time)
    return line
  }

  /// The messages in flight, oldest first. Messages of the same kind from the same sender are grouped.
  var wire: Line {
    var groups: [(sender: String, what: String, receivers: [String])] = []
    for (sender, what, receiver) in inFlight {
      if let place = groups.firstIndex(where: { $0.sender == sender && $0.what == what }) {
        groups[place].receivers.append(receiver)
      } else {
        groups.append((sender, what, [receiver]))
      }
    }
    var line = Line(" in flight", .faint)
    for group in groups {
      line.add("  \(group.sender)>\(group.receivers.joined(separator: ",")) ", .strong)
      line.add(group.what, .notice)
    }
    guard line.width > width else { return line }
    line = line.cut(to: width - 2)
    line.add("..")
    return line
  }

  /// All messages in flight, including those of clients, in the order in which they were sent.
  private var inFlight: [(sender: String, what: String, receiver: String)] {
    let world = cluster.world
    var messages = world.inFlight.map { envelope in
      (envelope.number, ("\(envelope.sender)", envelope.message.shortWords, "\(envelope.receiver)"))
    }
    messages += world.inFlightOfClients.map { envelope in
      let (client, server) = ("\(envelope.client)", "\(envelope.server)")
      return switch envelope.content {
      case .request: (envelope.number, (client, "request", server))
      case .response: (envelope.number, (server, "response", client))
      }
    }
    return messages.sorted { $0.0 < $1.0 }.map { $0.1 }
  }
}

extension CallOutcome? {
  fileprivate var isDone: Bool { if case .done = self { true } else { false } }
}

extension Message {
  /// A short label for the message.
  fileprivate var shortWords: String {
    switch self {
    case .requestVote: "RequestVote"
    case .requestVoteReply(let reply): reply.granted ? "vote" : "no vote"
    case .appendEntries(let request): request.entries.isEmpty ? "heartbeat" : "AppendEntries"
    case .appendEntriesReply, .installSnapshotReply: "reply"
    case .installSnapshot: "InstallSnapshot"
    default: "\(kind)"
    }
  }
}
