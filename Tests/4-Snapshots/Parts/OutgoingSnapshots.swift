import Checkers
import LabSuite
import Snapshots
import Testing
import Vocabulary

/// Component tests for `OutgoingSnapshot`, the transfer of a snapshot to one follower (Figure 13). It measures time in
/// heartbeat intervals: the leader calls `heartbeatPassed` once per interval, and retransmits the current chunk if that
/// returns true.
@Suite("Outgoing snapshots")
struct OutgoingSnapshots {
  private let data = Array(UInt8(0)..<100)

  /// A new transfer of a 100-byte snapshot to S2, which starts with request 5.
  private var transfer: OutgoingSnapshot { OutgoingSnapshot(of: snapshot(data), to: 2, next: 5) }

  /// Acknowledges more bytes than before in reply to request `number`, which moves the transfer on to its next chunk.
  private func advance(_ transfer: inout OutgoingSnapshot, to bytes: Int, by number: RequestNumber) {
    let start = transfer.offset
    _ = transfer.acknowledged(bytes, by: number)
    checkSetup(
      transfer.offset == bytes,
      """
      The follower reported \(bytes) of \(transfer.snapshot.data.count) bytes. Expected `acknowledged` to move the \
      offset from \(start) to \(bytes), but it is \(transfer.offset).
      """)
  }

  /// Requires that `chunk` is request 9 of term 7, and holds up to `size` bytes of `original` from offset `start`.
  private func expect(_ chunk: InstallSnapshot, from start: Int, of original: Snapshot, size: Int) throws {
    let advice = "Compare your chunk with the arguments of InstallSnapshot in Figure 13."
    try require(
      chunk.offset == start, .progress(.installation),
      "Expected a chunk at offset \(start), but its offset is \(chunk.offset).",
      advice: advice)
    try require(
      chunk.term == 7, .progress(.currentTerm),
      "Expected a chunk with term 7, but its term is \(chunk.term).",
      advice: advice)
    try require(
      chunk.number == 9, .convention(.requestNumbers),
      "Expected a chunk with request number 9, but its number is \(chunk.number).")
    try require(
      chunk.snapshot == original.metadata, .safety(.installation),
      """
      Expected a chunk of the snapshot through \(original.last) with \(original.metadata.configuration), but its \
      metadata has \(chunk.snapshot.last) with \(chunk.snapshot.configuration).
      """,
      advice: advice)

    let total = original.data.count
    let end = min(total, start + max(1, size))
    let context = "A snapshot of \(count(total, "byte")) is sent with chunk size \(size)"
    let hasWrongBytes = !original.data[start...].starts(with: chunk.data)
    try require(
      chunk.data == Array(original.data[start..<end]),
      hasWrongBytes ? .safety(.installation) : .convention(.installation),
      """
      \(context). Expected the \(count(end - start, "byte")) at offset \(start), but the chunk contains \
      \(chunk.data.count == end - start ? "different bytes" : count(chunk.data.count, "byte")).
      """,
      advice: advice)
    try require(
      chunk.isLast == (end == total), chunk.isLast ? .safety(.installation) : .progress(.installation),
      "\(context). Expected `isLast` to be \(end == total) for the chunk at offset \(start), but it is \(chunk.isLast).",
      advice: advice)
  }

  /// Pairs of a snapshot size and a chunk size, in bytes. A chunk size below 1 counts as 1.
  private static let sizes = [
    (100, 30), (100, 50), (100, 100), (100, 1000), (100, 1), (0, 10), (1, 1), (5, 0), (5, -3),
  ]

  @Test("The first chunk contains the start of the snapshot", .graded("Figure 13: offset, data, done"))
  func firstChunk() {
    lab.inspect {
      let covered = (0...9).filter { transfer.covers(RequestNumber(UInt64($0))) }
      try require(
        covered == [5, 6, 7, 8, 9], .convention(.chunkPacing),
        "A transfer started with request 5. Expected requests [5, 6, 7, 8, 9] to belong to it, but got \(covered)."
      )

      for (bytes, size) in tracked(Self.sizes) {
        let original = snapshot(Array(data.prefix(bytes)))
        let transfer = OutgoingSnapshot(of: original, to: 2, next: 5)
        try expect(transfer.chunk(in: 7, number: 9, size: size), from: 0, of: original, size: size)
      }
    }
  }

  @Test(
    "The chunks contain all bytes in order, and only the final chunk has `isLast` set",
    .graded("Figure 13: offset, data, done"))
  func chunks() {
    lab.inspect {
      for (bytes, size) in tracked(Self.sizes) where bytes > 0 {
        let original = snapshot(Array(data.prefix(bytes)))
        var transfer = OutgoingSnapshot(of: original, to: 2, next: 5)
        for start in tracked(stride(from: 0, to: bytes, by: max(1, size))) {
          if start > 0 { advance(&transfer, to: start, by: 9) }
          try expect(transfer.chunk(in: 7, number: 9, size: size), from: start, of: original, size: size)
        }
      }
    }
  }

  @Test("An unacknowledged chunk is retransmitted with backoff", .graded("§5.1: RPCs are retried"))
  func retries() {
    lab.inspect {
      var transfer = transfer
      let retransmissions = (1...90).filter { _ in transfer.heartbeatPassed() }
      let expected = [2, 4, 8, 16, 32, 48, 64, 80]
      try require(
        retransmissions == expected, .convention(.chunkPacing),
        """
        The first chunk got no reply for 90 heartbeats. Expected retransmissions at heartbeats \(expected), but got \
        them at \(retransmissions).
        """)
    }
  }

  @Test("Stale and duplicate replies do not trigger another chunk", .graded("Figure 13; RFC 1123, §4.2.3.1"))
  func replies() {
    lab.inspect {
      var transfer = transfer
      // Each row has the heartbeats that pass before the reply, the bytes that it reports, whether it should trigger a
      // chunk, and the expected offset afterward.
      let replies: [(heartbeats: Int, bytes: Int, sendsChunk: Bool, offset: Int, reason: String)] = [
        (0, 0, false, 0, "the first chunk is in flight"),
        (0, 30, true, 30, "the first chunk arrived"),
        (0, 30, false, 30, "a duplicate reply"),
        (0, 60, true, 60, "the second chunk arrived"),
        (1, 30, false, 60, "a stale reply"),
        (0, 0, false, 60, "a stale reply"),
        (1, 0, true, 0, "the chunk is overdue, so the follower must have lost its data"),
        (2, 0, false, 0, "a duplicate reply"),
        (0, 90, true, 90, "the follower has more than the leader knew"),
        (0, 101, false, 90, "more than the snapshot's size"),
        (2, -1, false, 90, "a negative count"),
        (0, 16, true, 16, "the chunk is overdue, so the follower must have started over"),
        (0, 100, true, 100, "the follower has the last byte"),
        (0, 100, false, 100, "a duplicate reply"),
      ]

      var chunkAge = 0
      var chunkOffset = 0
      for (heartbeats, bytes, sendsChunk, offset, reason) in tracked(replies) {
        for _ in 0..<heartbeats { _ = transfer.heartbeatPassed() }
        chunkAge += heartbeats
        let isDue = transfer.acknowledged(bytes, by: 5)
        try require(
          isDue == sendsChunk && transfer.offset == offset,
          .convention(.chunkPacing),
          """
          The follower reported \(count(bytes, "byte")) (\(reason)), \(count(chunkAge, "heartbeat")) after the chunk \
          at offset \(chunkOffset) was sent. Expected `acknowledged` to return \(sendsChunk) with offset \(offset), \
          but it returned \(isDue) with offset \(transfer.offset).
          """)
        if sendsChunk {
          chunkAge = 0
          chunkOffset = offset
        }
      }
    }
  }

  @Test(
    "The retransmission timeout is twice the previous chunk's round-trip time",
    .graded("RFC 6298: retransmission timeouts"))
  func patience() {
    lab.inspect {
      var transfer = transfer
      /// Lets heartbeats pass, and returns the numbers of those at which the chunk is due for retransmission.
      func passHeartbeats(_ heartbeats: Int) -> [Int] { (1...heartbeats).filter { _ in transfer.heartbeatPassed() } }

      _ = passHeartbeats(90)
      advance(&transfer, to: 10, by: 5)
      let afterSlowReply = passHeartbeats(180)
      try require(
        afterSlowReply == [180], .convention(.chunkPacing),
        """
        A chunk was acknowledged after 90 heartbeats. Expected the next chunk to be retransmitted at heartbeats [180], \
        but got \(afterSlowReply).
        """)

      advance(&transfer, to: 20, by: 5)
      advance(&transfer, to: 30, by: 5)
      let afterImmediateReply = passHeartbeats(2)
      try require(
        afterImmediateReply == [2], .convention(.chunkPacing),
        """
        A chunk was acknowledged immediately. Expected the next chunk to be retransmitted at heartbeats [2], but got \
        \(afterImmediateReply).
        """)

      // `sent` records the number of a request that carries the current chunk.
      transfer.sent(6)
      advance(&transfer, to: 40, by: 6)
      _ = passHeartbeats(60)
      transfer.sent(7)
      _ = passHeartbeats(3)
      advance(&transfer, to: 50, by: 7)
      let afterRetransmission = passHeartbeats(10)
      try require(
        afterRetransmission == [6], .convention(.chunkPacing),
        """
        A chunk was retransmitted after 60 heartbeats, and that request was acknowledged 3 heartbeats later. Expected \
        the next chunk to be retransmitted at heartbeats [6], but got \(afterRetransmission).
        """)

      for number in tracked(8...40) {
        _ = passHeartbeats(60)
        transfer.sent(RequestNumber(UInt64(number)))
      }
      _ = passHeartbeats(3)
      advance(&transfer, to: 60, by: 40)
      let afterManyRetransmissions = passHeartbeats(10)
      try require(
        afterManyRetransmissions == [6], .convention(.chunkPacing),
        """
        A chunk was retransmitted 33 times, and the last request was acknowledged after 3 heartbeats. Expected the \
        next chunk to be retransmitted at heartbeats [6], but got \(afterManyRetransmissions).
        """)

      transfer.sent(41)
      var latestRequest: UInt64 = 41
      // One hour, at 20 heartbeats per second.
      for _ in 1...72_000 where transfer.heartbeatPassed() {
        latestRequest += 1
        transfer.sent(RequestNumber(latestRequest))
      }
      advance(&transfer, to: 70, by: 41)
      try require(
        !passHeartbeats(1200).isEmpty, .convention(.chunkPacing),
        """
        A follower paused for an hour, and then acknowledged the first of many copies of a chunk. Expected the next \
        chunk to be retransmitted within a minute (1,200 heartbeats), but it was not.
        """)
      try ExhaustiveChecks.transfer()
    } whileOpen: {
      try ExhaustiveChecks.transfer()
    }
  }
}
