import Bytes
import Vocabulary
import Wire

/// A lower bound on what a server has stored: it was in this term, and its log reached this index.
///
/// Terms never decrease, and within a term neither committed entries nor those acknowledged to the term's leader are
/// removed. So a server that starts below one of its own watermarks has lost data.
struct Watermark: Hashable, Comparable, Sendable {
  let term: Term
  let index: Index

  static let zero = Watermark(term: .zero, index: .zero)

  static func < (left: Watermark, right: Watermark) -> Bool { (left.term, left.index) < (right.term, right.index) }
}

extension Watermark {
  /// What a message proves about its sender's disk, if anything.
  init?(provenBy message: Message) {
    switch message {
    // The entries themselves may leave before the leader has synced them.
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

  /// Whether a server in this state can have stored everything that a watermark proves.
  func reaches(_ watermark: Watermark) -> Bool { Watermark(term: term, index: last.index) >= watermark }
}

extension LogEnd {
  /// What a server that has just started found in its journal.
  ///
  /// A sole voter elects itself as it starts, which raises its term by one and may append an entry of that term.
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
