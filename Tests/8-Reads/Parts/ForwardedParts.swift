import Checkers
import LabSuite
import Reads
import Testing
import Vocabulary

/// Component tests for `ForwardedReads` (thesis §6.4).
@Suite("Forwarded reads")
struct ForwardedParts {
  private func read(_ number: UInt64) -> PendingRead { PendingRead(ReadID(client: 1, number: number), at: 2, [1]) }

  private func reply(_ number: UInt64, _ index: Index) -> ReadIndex.Reply {
    ReadIndex.Reply(term: 3, read: ReadID(client: 1, number: number), index: index)
  }

  @Test("ReadIndex is not resent once a read has a read index", .graded("Thesis §6.4"))
  func replies() {
    lab.inspect {
      var reads = ForwardedReads()
      for number in noted([1, 2, 2] as [UInt64]) { reads.add(read(number)) }
      reads.receive(reply(1, 5))
      // This reply is for another client's read with the same number.
      reads.receive(ReadIndex.Reply(term: 3, read: ReadID(client: 2, number: 2), index: 5))
      var effects = Effects()
      reads.ask(3, in: 4, into: &effects)
      let question = Message.readIndex(ReadIndex(term: 4, read: ReadID(client: 1, number: 2)))
      try require(
        effects.list == [.send(question, to: 3)], .convention(.followerReads),
        "Expected one ReadIndex to S3, for the only read that got no reply, but the effects were \(effects.list).")
      // Replies can arrive in any order, and one may be older than the reads on either side of its own.
      for number in noted([3, 4] as [UInt64]) { reads.add(read(number)) }
      reads.receive(reply(3, 5))
      effects = Effects()
      reads.ask(3, in: 4, into: &effects)
      let waiting = effects.list.compactMap {
        if case .send(.readIndex(let asked), _) = $0 { asked.read.number } else { nil }
      }
      try require(
        waiting == [2, 4], .convention(.followerReads),
        "The leader replied for reads 1 and 3. Expected ReadIndex requests for reads [2, 4], but got \(waiting).")
    }
  }

  @Test("A read is ready once the server has applied the log up to its read index", .graded("Thesis §6.4"))
  func ready() {
    lab.inspect {
      var reads = ForwardedReads()
      for number in noted([1, 2, 3] as [UInt64]) { reads.add(read(number)) }
      for (number, index) in noted([(1, 5), (1, 6), (2, 7), (9, 1)] as [(UInt64, Index)]) {
        reads.receive(reply(number, index))
      }
      for (applied, expected) in noted([(4, []), (5, [1]), (6, []), (9, [2])] as [(Index, [UInt64])]) {
        let found = reads.takeReady(applied: applied).map(\.id.number)
        let isEarly = found.contains { $0 == 3 || applied < ($0 == 1 ? 5 : 7) }
        try require(
          found == expected, isEarly ? .safety(.followerReads) : .convention(.followerReads),
          """
          Expected `takeReady(applied: \(applied))` to return the reads \(expected), but got \(found). The leader \
          replied with index 5 and later 6 for read 1, with index 7 for read 2, and not at all for read 3.
          """)
      }
      try require(
        reads.count == 1, .convention(.followerReads),
        "Expected 1 read to remain after `takeReady` returned two of the three, but found \(reads.count).")
      reads.add(read(4))
      reads.receive(reply(4, 9))
      let overtaking = reads.takeReady(applied: 9).map(\.id.number)
      try require(
        overtaking == [4], overtaking.contains(3) ? .safety(.followerReads) : .convention(.followerReads),
        """
        The leader replied with index 9 for read 4, and not at all for the earlier read 3. Expected \
        `takeReady(applied: 9)` to return [4], but got \(overtaking).
        """)
      let rest = reads.removeAll().map(\.id.number)
      try require(
        rest == [3] && reads.count == 0, .convention(.followerReads),
        "Expected `removeAll` to return read [3] and leave none, but it returned \(rest) and left \(reads.count)."
      )
      try ExhaustiveChecks.forwardedReads()
    } whileOpen: {
      try ExhaustiveChecks.forwardedReads()
    }
  }
}
