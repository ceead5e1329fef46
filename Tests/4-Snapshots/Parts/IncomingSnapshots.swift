import Checkers
import LabSuite
import Snapshots
import Testing
import Vocabulary

/// Component tests for `IncomingSnapshot`, which assembles a snapshot from its chunks (Figure 13, receiver
/// implementation, steps 2 to 4). `at(2, 5)` is the log position with term 2 and index 5, written 2.5. By default, a
/// snapshot ends at 1.5, and a chunk is from term 3.
@Suite("Incoming snapshots")
struct IncomingSnapshots {
  private let data = Array(UInt8(0)..<100)

  private func expect(_ incoming: IncomingSnapshot, buffering bytes: Int, _ context: String) throws {
    try require(
      incoming.count == bytes, .convention(.installation),
      "\(context). Expected \(count(bytes, "byte")) to be buffered, but got \(incoming.count).")
  }

  @Test("Chunks that arrive in order are assembled into the snapshot", .graded("Figure 13 (2–4)"))
  func inOrder() {
    lab.inspect {
      for size in tracked([1, 7, 50, 99, 100, 200]) {
        let original = snapshot(data)
        var incoming = IncomingSnapshot()
        for start in tracked(stride(from: 0, to: 100, by: size)) {
          let end = min(100, start + size)
          let result = incoming.receive(chunk(start..<end, of: original))
          try require(
            result == (end == 100 ? original : nil), result == nil ? .progress(.installation) : .safety(.installation),
            """
            A 100-byte snapshot arrives in \(size)-byte chunks. After \(count(end, "byte")), expected \
            \(end == 100 ? "the complete snapshot" : "no snapshot yet"), but got \
            \(summary(for: result, comparedWith: original)).
            """)
        }
      }
    }
  }

  @Test("An empty snapshot is complete after a single chunk", .graded("Figure 13 (2–4)"))
  func empty() {
    lab.inspect {
      var incoming = IncomingSnapshot()
      let result = incoming.receive(chunk(0..<0, of: snapshot([])))
      try require(
        result == snapshot([]), result == nil ? .progress(.installation) : .safety(.installation),
        """
        Expected the only chunk of an empty snapshot to complete it, but got \
        \(summary(for: result, comparedWith: snapshot([]))).
        """)
    }
  }

  @Test("Duplicate and out-of-order chunks are ignored", .graded("Figure 13 (3): the offset"))
  func outOfOrder() {
    lab.inspect {
      let original = snapshot(data)
      var incoming = IncomingSnapshot()
      func receive(_ range: Range<Int>, _ context: String, expectingBuffered count: Int) throws {
        let isComplete = incoming.receive(chunk(range, of: original)) != nil
        try require(!isComplete, .safety(.installation), "\(context). Expected nil, but got a complete snapshot.")
        try expect(incoming, buffering: count, context)
      }

      try receive(20..<40, "The second chunk arrived before the first", expectingBuffered: 0)
      try receive(0..<20, "The first chunk arrived after the second", expectingBuffered: 20)
      try receive(0..<20, "The first chunk arrived twice", expectingBuffered: 20)
      try receive(40..<60, "The third chunk arrived before the second was accepted", expectingBuffered: 20)
      try receive(80..<100, "The last chunk arrived too early", expectingBuffered: 20)
      try receive(20..<40, "The second chunk arrived in order", expectingBuffered: 40)
      try receive(0..<20, "The first chunk arrived again after the second", expectingBuffered: 40)
      try receive(40..<80, "The third chunk arrived in order", expectingBuffered: 80)

      let result = incoming.receive(chunk(80..<100, of: original))
      try require(
        result == original, result == nil ? .progress(.installation) : .safety(.installation),
        "Expected the complete snapshot after all chunks arrived, but got "
          + "\(summary(for: result, comparedWith: original))."
      )
    }
  }

  @Test("Buffered bytes are discarded when a chunk from another snapshot or leader arrives", .graded("Figure 13 (2)"))
  func others() {
    lab.inspect {
      let original = snapshot(data)
      let newer = snapshot(data.reversed(), through: at(1, 9))
      let unrelatedChunks: [(name: String, chunk: InstallSnapshot)] = [
        ("of a newer snapshot", chunk(0..<10, of: newer)),
        ("from the leader of the next term", chunk(0..<10, of: original, in: 4)),
        (
          "of a snapshot with the same index but a different term", chunk(0..<10, of: snapshot(data, through: at(2, 5)))
        ),
      ]

      for (name, unrelated) in tracked(unrelatedChunks) {
        var incoming = IncomingSnapshot()
        _ = incoming.receive(chunk(0..<60, of: original))
        _ = incoming.receive(unrelated)
        try expect(
          incoming, buffering: 10, "After 60 bytes of one snapshot, the next chunk was the first 10 bytes \(name)")

        incoming = IncomingSnapshot()
        _ = incoming.receive(chunk(0..<10, of: original))
        let secondChunk = InstallSnapshot(
          term: unrelated.term, snapshot: unrelated.snapshot, offset: 10, data: Array(data[10..<100]), isLast: true)
        // Snapshots are committed, so no two have different terms at the same index.
        let isPossible = unrelated.snapshot.last != at(2, 5)
        try require(
          incoming.receive(secondChunk) == nil, isPossible ? .safety(.installation) : .convention(.installation),
          """
          After 10 bytes of one snapshot, the next chunk was the second chunk \(name). Expected the two to be kept \
          apart, but they were combined into a complete snapshot.
          """)
        try expect(
          incoming, buffering: 0, "After 10 bytes of one snapshot, the next chunk was the second chunk \(name)")
      }
    }
  }
}
