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
    let side = sides.label(of: id, servers, cluster.world.network)
    var line = Line(" \(id)\(side)".padded(to: Width.name), .bold)
    if let call = calls.last(where: { $0.client == id && $0.outcome == nil }) {
      let time = call.elapsed(until: cluster.now).inMilliseconds
      line.add(cluster.commandSummary(of: call), in: Width.call)
      line.add("\(time) ms", time > 100 ? .warning : .plain, rightAlignedIn: Width.time)
    } else {
      line.add("", in: Width.call + Width.time)
    }
    guard let last else { return line }
    let time = last.elapsed(until: cluster.now).inMilliseconds
    line.add("  last: ", .faint)
    line.add(
      "\(cluster.commandSummary(of: last)) -> \(cluster.outcomeSummary(of: last))", last.outcome.isDone ? .faint : .bad,
      in: width - line.width - Width.time)
    line.add("\(time) ms", time > 100 ? .warning : .faint, rightAlignedIn: Width.time)
    return line
  }

  /// The messages in flight, oldest first. Messages of the same kind from the same sender are grouped.
  var inFlightLine: Line {
    var groups: [(sender: String, label: String, receivers: [String])] = []
    for (sender, label, receiver) in inFlight {
      if let index = groups.firstIndex(where: { $0.sender == sender && $0.label == label }) {
        groups[index].receivers.append(receiver)
      } else {
        groups.append((sender, label, [receiver]))
      }
    }
    var line = Line(" in flight", .faint)
    for group in groups {
      line.add("  \(group.sender)>\(group.receivers.joined(separator: ",")) ", .bold)
      line.add(group.label, .notice)
    }
    guard line.width > width else { return line }
    line = line.truncated(to: width - 2)
    line.add("..")
    return line
  }

  /// All messages in flight, including those of clients, in the order in which they were sent.
  private var inFlight: [(sender: String, label: String, receiver: String)] {
    let world = cluster.world
    var messages = world.inFlight.map { envelope in
      (number: envelope.number, summary: ("\(envelope.sender)", envelope.message.shortLabel, "\(envelope.receiver)"))
    }
    messages += world.inFlightOfClients.map { envelope in
      let client = "\(envelope.client)"
      let server = "\(envelope.server)"
      return switch envelope.content {
      case .request: (envelope.number, (client, "request", server))
      case .response: (envelope.number, (server, "response", client))
      }
    }
    return messages.sorted { $0.number < $1.number }.map(\.summary)
  }
}

extension CallOutcome? {
  fileprivate var isDone: Bool { if case .done = self { true } else { false } }
}

extension Message {
  /// A short label for the message.
  fileprivate var shortLabel: String {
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
