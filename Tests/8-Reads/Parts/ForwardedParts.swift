import Checkers
import LabSuite
import Reads
import Testing
import Vocabulary

/// Tests of a part: reads at a server that does not lead (thesis §6.4).
@Suite("Reads that wait for an index")
struct ForwardedParts {
  private func read(_ number: UInt64) -> PendingRead { PendingRead(ReadID(client: 1, number: number), at: 2, [1]) }

  private func reply(_ number: UInt64, _ index: Index) -> ReadIndex.Reply {
    ReadIndex.Reply(term: 3, read: ReadID(client: 1, number: number), index: index)
  }

  @Test("A read is answered when the server has applied the index that its leader named", .graded("Thesis §6.4"))
  func ready() {
    lab.inspect {
      var reads = ForwardedReads()
      for number in noted([1, 2, 3] as [UInt64]) { reads.add(read(number)) }
      for (number, index) in noted([(1, 5), (1, 6), (2, 7), (9, 1)] as [(UInt64, Index)]) {
        reads.receive(reply(number, index))
      }
      for (applied, expected) in noted([(4, []), (5, [1]), (6, []), (9, [2])] as [(Index, [UInt64])]) {
        let found = reads.takeReady(applied: applied).map(\.id.number)
        try require(
          found == expected, .followerReads,
          """
          The leader named index 5 for read 1, and in a later reply 6; for read 2 it named 7, and for read 3 none. The \
          log is applied up to \(applied). Expected: the reads \(expected) can be answered now. It says \(found).
          """)
      }
      try require(
        reads.count == 1, .followerReads,
        "Two of three reads were answered. Expected: 1 is left. Left: \(reads.count).")
      let rest = reads.removeAll().map(\.id.number)
      try require(
        rest == [3] && reads.count == 0, .followerReads,
        "Read 3 is left. All reads are taken out. Expected: [3], and none stays. Taken: \(rest). Left: \(reads.count)"
      )
    }
  }

  @Test("The leader is asked no more about a read for which it has named an index", .graded("Thesis §6.4"))
  func replies() {
    lab.inspect {
      var reads = ForwardedReads()
      for number in noted([1, 2, 2] as [UInt64]) { reads.add(read(number)) }
      reads.receive(reply(1, 5))
      var effects = Effects()
      reads.ask(3, in: 4, into: &effects)
      let question = Message.readIndex(ReadIndex(term: 4, read: ReadID(client: 1, number: 2)))
      try require(
        effects.list == [.send(question, to: 3)], .followerReads,
        "Of two reads one has an index. Expected: S3 is asked about the other one. The effects: \(effects.list).")
    }
  }
}
