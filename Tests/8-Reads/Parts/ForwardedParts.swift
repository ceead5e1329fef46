import Checkers
import LabSuite
import Reads
import Testing
import Vocabulary

/// Component tests for `ForwardedReads` (thesis §6.4), which holds a follower's reads until it has applied the log up
/// to their read index, the leader's commit index. Its `ask` sends ReadIndex to the leader for the reads that have no
/// index yet.
@Suite("Forwarded reads")
struct ForwardedParts {
  /// Returns a read that C1 has sent to S2. Its command, `[1]`, does not matter.
  private func read(_ number: UInt64) -> PendingRead { PendingRead(ReadID(client: 1, number: number), at: 2, [1]) }

  private func reply(_ number: UInt64, index: Index) -> ReadIndex.Reply {
    ReadIndex.Reply(term: 3, read: ReadID(client: 1, number: number), index: index)
  }

  @Test("ReadIndex is not resent once a read has a read index", .graded("Thesis §6.4"))
  func replies() {
    lab.inspect {
      var reads = ForwardedReads()
      for number in tracked([1, 2, 2] as [UInt64]) { reads.add(read(number)) }
      reads.receive(reply(1, index: 5))
      // This reply is for another client's read with the same number.
      reads.receive(ReadIndex.Reply(term: 3, read: ReadID(client: 2, number: 2), index: 5))

      var effects = Effects()
      reads.ask(3, in: 4, into: &effects)
      let request = Message.readIndex(ReadIndex(term: 4, read: ReadID(client: 1, number: 2)))
      try require(
        effects.list == [.send(request, to: 3)], .convention(.followerReads),
        "Expected one ReadIndex to S3, for the only read that got no reply, but the effects were \(effects.list).")

      // Replies can arrive in any order, and one may be older than the reads on either side of its own.
      for number in tracked([3, 4] as [UInt64]) { reads.add(read(number)) }
      reads.receive(reply(3, index: 5))
      effects = Effects()
      reads.ask(3, in: 4, into: &effects)
      let resentReads = effects.list.compactMap {
        if case .send(.readIndex(let request), _) = $0 { request.read.number } else { nil }
      }
      try require(
        resentReads == [2, 4], .convention(.followerReads),
        "The leader replied for reads 1 and 3. Expected ReadIndex requests for reads [2, 4], but got \(resentReads).")
    }
  }

  @Test("A read is ready once the server has applied the log up to its read index", .graded("Thesis §6.4"))
  func ready() {
    lab.inspect {
      var reads = ForwardedReads()
      for number in tracked([1, 2, 3] as [UInt64]) { reads.add(read(number)) }
      for (number, index) in tracked([(1, 5), (1, 6), (2, 7), (9, 1)] as [(UInt64, Index)]) {
        reads.receive(reply(number, index: index))
      }

      for (applied, expected) in tracked([(4, []), (5, [1]), (6, []), (9, [2])] as [(Index, [UInt64])]) {
        let readyReads = reads.takeReady(applied: applied).map(\.id.number)
        let isEarly = readyReads.contains { number in
          let readIndex: Index = number == 1 ? 5 : 7
          return number == 3 || applied < readIndex
        }
        try require(
          readyReads == expected, isEarly ? .safety(.followerReads) : .convention(.followerReads),
          """
          Expected `takeReady(applied: \(applied))` to return the reads \(expected), but got \(readyReads). The leader \
          replied with index 5 and later 6 for read 1, with index 7 for read 2, and not at all for read 3.
          """)
      }
      try require(
        reads.count == 1, .convention(.followerReads),
        "Expected 1 read to remain after `takeReady` returned two of the three, but found \(reads.count).")

      reads.add(read(4))
      reads.receive(reply(4, index: 9))
      let laterReads = reads.takeReady(applied: 9).map(\.id.number)
      try require(
        laterReads == [4], laterReads.contains(3) ? .safety(.followerReads) : .convention(.followerReads),
        """
        The leader replied with index 9 for read 4, and not at all for the earlier read 3. Expected \
        `takeReady(applied: 9)` to return [4], but got \(laterReads).
        """)

      let remainingReads = reads.removeAll().map(\.id.number)
      try require(
        remainingReads == [3] && reads.count == 0, .convention(.followerReads),
        """
        Expected `removeAll` to return read [3] and leave none, but it returned \(remainingReads) and left \
        \(reads.count).
        """)

      try ExhaustiveChecks.forwardedReads()
    } whileOpen: {
      try ExhaustiveChecks.forwardedReads()
    }
  }
}
