import Checkers
import JournalProtocol
import Simulator
import Vocabulary

extension CheckedCluster {
  /// Creates a quorum journal with the nodes S1 through S`count`. All nodes are initially down.
  public init(
    journalOf count: Int, settings: Settings = Settings(), link: Link = Link(), seed: UInt64, trace: Trace? = nil
  ) {
    let nodes = ServerSet(first: count)
    self.init(
      of: count, rules: [RuleGroup(JournalRules(nodes: nodes), for: nodes)], wording: .journal, settings: settings,
      link: link, seed: seed, trace: trace)
    simulation.details = { node in
      [Presentation.Field("stores", JournalRules.reportedSegments(of: node)?.inWords ?? "unknown")]
    }
    simulation.marks = { node, _, _ in JournalRules.reportedSegments(of: node)?.map { $0.mark } ?? [] }
  }

  /// Returns a journal node's segments, or nil if the node is down.
  public func segments(of node: ServerID) throws(Violation) -> [Segment]? {
    guard let server = simulation.server(node) else { return nil }
    return try JournalRules.segments(of: server, named: node)
  }
}

extension Wording {
  /// Describes the quorum journal's nodes and messages.
  public static var journal: Wording {
    var wording = Wording()
    wording.names = (server: "journal node", term: "epoch")
    wording.presentation = .journal
    wording.request = { request in JournalRequest(request).map { "#\(request.number) \($0)" } ?? "\(request)" }
    wording.response = { response in JournalReply(response).map { "#\(response.number) \($0)" } ?? "\(response)" }
    wording.command = { bytes in JournalCommand(bytes)?.description ?? bytes.sizeInWords }
    wording.outcome = { outcome in
      JournalResult(outcome)?.description ?? (outcome == .unknown ? "outcome unknown" : "\(outcome)")
    }
    wording.decoder.request = { JournalRequest($0)?.data }
    wording.decoder.response = { JournalReply($0)?.data }
    return wording
  }
}

extension Presentation {
  fileprivate static var journal: Presentation {
    var presentation = Presentation()
    presentation.legend = [
      (.message, "request"), (.entries, "edits, colored by epoch"), (.reply, "reply (hollow)"), (.refusal, "refusal"),
      (.uncommitted, "stored"), (.replicated, "on a majority"), (.committed, "finalized"),
      (.lostMessage, "lost message"), (.cutLink, "cut link"),
    ]
    presentation.captions = [
      (.logs, "Each edit shows the epoch in which its node stored or accepted it."),
      (.invitation, "Have C1 take over and write. Then have C2 take over, and let C1 write again."),
      (.server, "promised epoch {term}"),
      (.uncommitted, "not finalized"), (.replicated, "on a majority, not finalized here"), (.committed, "finalized"),
      (.commitIndex, "final"),
    ]
    presentation.hasPeerLinks = false
    presentation.hasTimers = false
    presentation.persistsCommitIndex = true
    presentation.subjects = []
    presentation.clientRole = { outcome in
      if case .started(_, let epoch)? = JournalResult(outcome) { return ("writer", epoch) }
      return outcome == .unknown ? ("", .zero) : nil
    }
    presentation.entryLabel = { entry in
      if case .command(let edit) = entry.content { label(of: [edit]) } else { nil }
    }
    presentation.entriesInRequest = { request in
      switch JournalRequest(request) {
      case .segment(_, .append(let edits, _), let epoch)?, .segment(_, .accept(let edits), let epoch)?:
        (epoch, label(of: edits))
      default: nil
      }
    }
    return presentation
  }

  /// The edits as text, or an empty label if they are not short.
  private static func label(of edits: [Edit]) -> String {
    let bytes = Array(edits.joined(separator: [UInt8(ascii: " ")]))
    return bytes.count <= 8 && edits.allSatisfy { $0.shortText != nil } ? String(decoding: bytes, as: UTF8.self) : ""
  }
}

extension Segment {
  /// A bracket below the edits. An empty segment gets one below the place of its first edit.
  fileprivate var mark: Presentation.Mark {
    let text =
      switch state {
      case .open: "open"
      case .accepted: "accepted"
      case .finalized: "finalized"
      }
    return .span(label: "segment \(first)", text: text, first...max(first, end.advanced(by: -1)))
  }
}
