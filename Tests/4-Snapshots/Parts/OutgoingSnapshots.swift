import Checkers
import LabSuite
import Snapshots
import Testing
import Vocabulary

/// Component tests for `OutgoingSnapshot`, the transfer of a snapshot to one follower (Figure 13).
@Suite("Outgoing snapshots")
struct OutgoingSnapshots {
  private let data = Array(UInt8(0)..<100)

  private var transfer: OutgoingSnapshot { OutgoingSnapshot(of: snapshot(data), to: 2, next: 5) }

  /// Acknowledges more bytes than before, which moves the transfer on to its next chunk.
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

  private func expect(
    _ chunk: InstallSnapshot, from start: Int, of original: Snapshot, size: Int
  ) throws {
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
    let (total, most) = (original.data.count, max(1, size))
    let end = min(total, start + most)
    let story = "A snapshot of \(count(total, "byte")) is sent with chunk size \(size)"
    try require(
      chunk.data == Array(original.data[start..<end]),
      !original.data[start...].starts(with: chunk.data)
        ? .safety(.installation) : chunk.data.isEmpty ? .progress(.installation) : .convention(.installation),
      """
      \(story). Expected the \(count(end - start, "byte")) at offset \(start), but the chunk contains \
      \(chunk.data.count == end - start ? "different bytes" : count(chunk.data.count, "byte")).
      """,
      advice: advice)
    try require(
      chunk.isLast == (end == total), chunk.isLast ? .safety(.installation) : .progress(.installation),
      "\(story). Expected `isLast` to be \(end == total) for the chunk at offset \(start), but it is \(chunk.isLast).",
      advice: advice)
  }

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
      for (bytes, size) in noted(Self.sizes) {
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
      for (bytes, size) in noted(Self.sizes) where bytes > 0 {
        let original = snapshot(Array(data.prefix(bytes)))
        var transfer = OutgoingSnapshot(of: original, to: 2, next: 5)
        for start in noted(stride(from: 0, to: bytes, by: max(1, size))) {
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
      let ages = (1...90).filter { _ in transfer.heartbeatPassed() }
      let expected = [2, 4, 8, 16, 32, 48, 64, 80]
      try require(
        ages == expected, ages.isEmpty ? .progress(.chunkPacing) : .convention(.chunkPacing),
        """
        The first chunk got no reply for 90 heartbeats. Expected retransmissions at heartbeats \(expected), but got \
        them at \(ages).
        """)
    }
  }

  @Test("Stale and duplicate replies do not trigger another chunk", .graded("Figure 13; RFC 1123, §4.2.3.1"))
  func replies() {
    lab.inspect {
      var transfer = transfer
      let replies: [(heartbeats: Int, bytes: Int, isNew: Bool, offset: Int, why: String)] = [
        (0, 0, false, 0, "the first chunk is in flight"), (0, 30, true, 30, "the first chunk arrived"),
        (0, 30, false, 30, "a duplicate reply"), (0, 60, true, 60, "the second chunk arrived"),
        (1, 30, false, 60, "a stale reply"), (0, 0, false, 60, "a stale reply"),
        (1, 0, true, 0, "the chunk is overdue, so the follower must have lost its data"),
        (2, 0, false, 0, "a duplicate reply"), (0, 90, true, 90, "the follower has more than the leader knew"),
        (0, 101, false, 90, "more than the snapshot's size"), (2, -1, false, 90, "a negative count"),
        (0, 16, true, 16, "the chunk is overdue, so the follower must have started over"),
        (0, 100, true, 100, "the follower has the last byte"), (0, 100, false, 100, "a duplicate reply"),
      ]
      var (age, start) = (0, 0)
      for (heartbeats, bytes, isNew, offset, why) in noted(replies) {
        for _ in 0..<heartbeats { _ = transfer.heartbeatPassed() }
        age += heartbeats
        let isDue = transfer.acknowledged(bytes, by: 5)
        try require(
          isDue == isNew && transfer.offset == offset,
          isNew && transfer.offset == start ? .progress(.chunkPacing) : .convention(.chunkPacing),
          """
          The follower reported \(count(bytes, "byte")) (\(why)), \(count(age, "heartbeat")) after the chunk at offset \
          \(start) was sent. Expected `acknowledged` to return \(isNew) with offset \(offset), but it returned \
          \(isDue) with offset \(transfer.offset).
          """)
        if isNew { (age, start) = (0, offset) }
      }
    }
  }

  @Test(
    "The retransmission timeout is twice the previous chunk's round-trip time",
    .graded("RFC 6298: retransmission timeouts"))
  func patience() {
    lab.inspect {
      var transfer = transfer
      func repetitions(in heartbeats: Int) -> [Int] { (1...heartbeats).filter { _ in transfer.heartbeatPassed() } }
      _ = repetitions(in: 90)
      advance(&transfer, to: 10, by: 5)
      let slow = repetitions(in: 180)
      try require(
        slow == [180], .convention(.chunkPacing),
        """
        A chunk was acknowledged after 90 heartbeats. Expected the next chunk to be retransmitted at heartbeats [180], \
        but got \(slow).
        """)
      advance(&transfer, to: 20, by: 5)
      advance(&transfer, to: 30, by: 5)
      let quick = repetitions(in: 2)
      try require(
        quick == [2], .convention(.chunkPacing),
        """
        A chunk was acknowledged immediately. Expected the next chunk to be retransmitted at heartbeats [2], but got \
        \(quick).
        """)
      transfer.sent(6)
      advance(&transfer, to: 40, by: 6)
      _ = repetitions(in: 60)
      transfer.sent(7)
      _ = repetitions(in: 3)
      advance(&transfer, to: 50, by: 7)
      let repeated = repetitions(in: 10)
      try require(
        repeated == [6], .convention(.chunkPacing),
        """
        A chunk was retransmitted after 60 heartbeats, and that request was acknowledged 3 heartbeats later. Expected \
        the next chunk to be retransmitted at heartbeats [6], but got \(repeated).
        """)
      for number in noted(8...40) {
        _ = repetitions(in: 60)
        transfer.sent(RequestNumber(UInt64(number)))
      }
      _ = repetitions(in: 3)
      advance(&transfer, to: 60, by: 40)
      let last = repetitions(in: 10)
      try require(
        last == [6], .convention(.chunkPacing),
        """
        A chunk was retransmitted 33 times, and the last request was acknowledged after 3 heartbeats. Expected the \
        next chunk to be retransmitted at heartbeats [6], but got \(last).
        """)
      transfer.sent(41)
      var latest: UInt64 = 41
      for _ in 1...72_000 where transfer.heartbeatPassed() {
        latest += 1
        transfer.sent(RequestNumber(latest))
      }
      advance(&transfer, to: 70, by: 41)
      try require(
        !repetitions(in: 1200).isEmpty, .convention(.chunkPacing),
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
