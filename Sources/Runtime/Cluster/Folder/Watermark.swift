import Bytes
import Vocabulary
import Wire

/// A lower bound on a server's durable state: the server was in this term, and its log reached this index.
///
/// Terms never decrease, and within a term a server removes neither committed entries nor entries that it acknowledged
/// to the leader. A server that starts below one of its own watermarks has therefore lost data.
struct Watermark: Hashable, Comparable, Sendable {
  let term: Term
  let index: Index

  static let zero = Watermark(term: .zero, index: .zero)

  static func < (left: Watermark, right: Watermark) -> Bool { (left.term, left.index) < (right.term, right.index) }
}

extension Watermark {
  /// The watermark that a message implies for its sender, if any.
  init?(provenBy message: Message) {
    switch message {
    // Use the commit index, because a leader may send entries before it has synced them.
    case .appendEntries(let request): self.init(term: request.term, index: request.commitIndex)
    case .appendEntriesReply(let reply):
      guard case .matched(let index) = reply.outcome else { return nil }
      self.init(term: reply.term, index: index)
    case .requestVoteReply(let reply) where reply.granted: self.init(term: reply.term, index: .zero)
    default: return nil
    }
  }
}

extension Watermark: CustomStringConvertible {
  var description: String { "index \(index) in term \(term)" }
}

/// A server's current term and the end of its log, in one group.
struct LogEnd: Hashable, Sendable {
  var term = Term.zero
  var last = LogPosition.origin

  /// Whether the log has never had an entry.
  var isEmpty: Bool { last == .origin }

  /// Whether this state is at or beyond a watermark.
  func reaches(_ watermark: Watermark) -> Bool { Watermark(term: term, index: last.index) >= watermark }
}

extension LogEnd {
  /// The state that a newly started server recovered from its journal.
  ///
  /// A sole voter elects itself at startup, which increments its term and may append an entry. This undoes both.
  init(recovered status: Status) {
    self.init(term: status.term, last: status.last)
    guard status.isLeader else { return }
    term = Term(status.term.number - 1)
    if status.last.term == status.term { last = LogPosition(term: term, index: status.last.index.advanced(by: -1)) }
  }
}

extension Watermark: WireValue {
  func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    index.encode(into: &bytes)
  }

  init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(term: try reader.value(), index: try reader.value())
  }
}

extension LogEnd: WireValue {
  func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    last.encode(into: &bytes)
  }

  init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(term: try reader.value(), last: try reader.value())
  }
}
