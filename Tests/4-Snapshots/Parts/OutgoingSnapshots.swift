import Checkers
import LabSuite
import Snapshots
import Testing
import Vocabulary

/// Tests of a part: a snapshot that a leader sends to one follower (Figure 13).
@Suite("A snapshot that is sent")
struct OutgoingSnapshots {
  private let data = Array(UInt8(0)..<100)

  private var transfer: OutgoingSnapshot { OutgoingSnapshot(of: snapshot(data), to: 2, next: 5) }

  private func expect(
    _ chunk: InstallSnapshot, from start: Int, of original: Snapshot, size: Int
  ) throws {
    let advice = "Compare the arguments of InstallSnapshot in Figure 13 with the chunk that you create."
    try require(
      chunk.offset == start, .installation,
      "Expected: a chunk from byte \(start) on. It begins at byte \(chunk.offset).",
      advice: advice)
    try require(
      chunk.term == 7, .currentTerm,
      "Expected: a chunk of term 7. It is of term \(chunk.term).",
      advice: advice)
    try require(chunk.number == 9, .requestNumbers, "Expected: a chunk with the number 9. It has \(chunk.number).")
    try require(
      chunk.snapshot == original.metadata, .installation,
      """
      Expected: a chunk of a snapshot through \(original.last) with \(original.metadata.configuration). It names \
      \(chunk.snapshot.last) with \(chunk.snapshot.configuration).
      """,
      advice: advice)
    let (total, most) = (original.data.count, max(1, size))
    let end = min(total, start + most)
    let story = "A snapshot of \(count(total, "byte")) is sent in chunks of \(size)"
    try require(
      chunk.data == Array(original.data[start..<end]), .installation,
      """
      \(story). Expected: \(count(end - start, "byte")) from byte \(start) on. The chunk has \
      \(chunk.data.count == end - start ? "other bytes" : count(chunk.data.count, "byte")).
      """,
      advice: advice)
    try require(
      chunk.isLast == (end == total), .installation,
      "\(story). Expected of the chunk from byte \(start) on: isLast is \(end == total). It is \(chunk.isLast).",
      advice: advice)
  }

  private static let sizes = [
    (100, 30), (100, 50), (100, 100), (100, 1000), (100, 1), (0, 10), (1, 1), (5, 0), (5, -3),
  ]

  @Test("The first chunk holds the first bytes", .graded("Figure 13: offset, data, done"))
  func firstChunk() {
    lab.inspect {
      let covered = (0...9).filter { transfer.covers(RequestNumber(UInt64($0))) }
      try require(
        covered == [5, 6, 7, 8, 9], .chunkPacing,
        "A transfer begins with request 5. Expected: it covers the requests [5, 6, 7, 8, 9]. It covers \(covered)."
      )
      for (bytes, size) in noted(Self.sizes) {
        let original = snapshot(Array(data.prefix(bytes)))
        let transfer = OutgoingSnapshot(of: original, to: 2, next: 5)
        try expect(transfer.chunk(in: 7, number: 9, size: size), from: 0, of: original, size: size)
      }
    }
  }

  @Test("The chunks hold all bytes in order, and the last one says so", .graded("Figure 13: offset, data, done"))
  func chunks() {
    lab.inspect {
      for (bytes, size) in noted(Self.sizes) where bytes > 0 {
        let original = snapshot(Array(data.prefix(bytes)))
        var transfer = OutgoingSnapshot(of: original, to: 2, next: 5)
        for start in noted(stride(from: 0, to: bytes, by: max(1, size))) {
          if start > 0 { _ = transfer.acknowledged(start, by: 9) }
          try expect(transfer.chunk(in: 7, number: 9, size: size), from: start, of: original, size: size)
        }
      }
    }
  }

  @Test("Only a reply that is new leads to another chunk", .graded("Figure 13; RFC 1123, §4.2.3.1"))
  func replies() {
    lab.inspect {
      var transfer = transfer
      let replies: [(heartbeats: Int, bytes: Int, isNew: Bool, offset: Int, why: String)] = [
        (0, 0, false, 0, "the first chunk is in flight"), (0, 30, true, 30, "the first chunk arrived"),
        (0, 30, false, 30, "a duplicate reply"), (0, 60, true, 60, "the second chunk arrived"),
        (1, 30, false, 60, "an old reply"), (0, 0, false, 60, "an old reply"),
        (1, 0, true, 0, "the chunk is overdue: the follower has lost what it held"),
        (2, 0, false, 0, "a duplicate reply"), (0, 90, true, 90, "the follower holds more than was known"),
        (0, 101, false, 90, "more than the snapshot has"), (2, -1, false, 90, "fewer than none"),
        (0, 16, true, 16, "the chunk is overdue: the follower has begun anew"),
        (0, 100, true, 100, "the follower holds the last byte"), (0, 100, false, 100, "a duplicate reply"),
      ]
      var (age, start) = (0, 0)
      for (heartbeats, bytes, isNew, offset, why) in noted(replies) {
        for _ in 0..<heartbeats { _ = transfer.heartbeatPassed() }
        age += heartbeats
        let isDue = transfer.acknowledged(bytes, by: 5)
        try require(
          isDue == isNew && transfer.offset == offset, .chunkPacing,
          """
          \(count(age, "heartbeat")) after the chunk from byte \(start) on was sent, the follower reports \
          \(count(bytes, "byte")): \(why). Expected: \(isNew ? "a" : "no") chunk is due, and the transfer is at byte \
          \(offset). \(isDue ? "One" : "None") is due, and it is at byte \(transfer.offset).
          """)
        if isNew { (age, start) = (0, offset) }
      }
    }
  }

  @Test("A chunk without a reply is sent again, at longer and longer intervals", .graded("§5.1: RPCs are retried"))
  func retries() {
    lab.inspect {
      var transfer = transfer
      let ages = (1...90).filter { _ in transfer.heartbeatPassed() }
      let expected = [2, 4, 8, 16, 32, 48, 64, 80]
      try require(
        ages == expected, .chunkPacing,
        """
        The first chunk has no reply for 90 heartbeats. Expected: it is sent again after the heartbeats \(expected). \
        It is after \(ages).
        """)
    }
  }

  @Test("The next chunk has twice the time that this one took", .graded("RFC 6298: retransmission timeouts"))
  func patience() {
    lab.inspect {
      var transfer = transfer
      func repetitions(in heartbeats: Int) -> [Int] { (1...heartbeats).filter { _ in transfer.heartbeatPassed() } }
      _ = repetitions(in: 90)
      _ = transfer.acknowledged(10, by: 5)
      let slow = repetitions(in: 180)
      try require(
        slow == [180], .chunkPacing,
        "A chunk took 90 heartbeats. Expected: the next one is sent again after 180. It is after \(slow).")
      _ = transfer.acknowledged(20, by: 5)
      _ = transfer.acknowledged(30, by: 5)
      let quick = repetitions(in: 2)
      try require(
        quick == [2], .chunkPacing,
        "A chunk took no heartbeat. Expected: the next one is sent again after 2. It is after \(quick).")
      transfer.sent(6)
      _ = transfer.acknowledged(40, by: 6)
      _ = repetitions(in: 60)
      transfer.sent(7)
      _ = repetitions(in: 3)
      _ = transfer.acknowledged(50, by: 7)
      let repeated = repetitions(in: 10)
      try require(
        repeated == [6], .chunkPacing,
        """
        A chunk was sent again after 60 heartbeats, and 3 heartbeats later came the reply to that request. Expected: \
        the next one is sent again after 6. It is after \(repeated).
        """)
      for number in noted(8...40) {
        _ = repetitions(in: 60)
        transfer.sent(RequestNumber(UInt64(number)))
      }
      _ = repetitions(in: 3)
      _ = transfer.acknowledged(60, by: 40)
      let last = repetitions(in: 10)
      try require(
        last == [6], .chunkPacing,
        """
        A chunk was sent again 33 times, and 3 heartbeats after the last time came the reply to that request. \
        Expected: the next one is sent again after 6. It is after \(last).
        """)
      transfer.sent(41)
      var latest: UInt64 = 41
      for _ in 1...72_000 where transfer.heartbeatPassed() {
        latest += 1
        transfer.sent(RequestNumber(latest))
      }
      _ = transfer.acknowledged(70, by: 41)
      try require(
        !repetitions(in: 1200).isEmpty, .chunkPacing,
        """
        The follower was paused for an hour, and then replies to the first of many requests with the same chunk. \
        Expected: the next chunk is sent again within a minute, which is 1,200 heartbeats. It is not.
        """)
    }
  }
}
