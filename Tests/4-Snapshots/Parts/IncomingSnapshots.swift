import Checkers
import LabSuite
import Snapshots
import Testing
import Vocabulary

/// Tests of a part: the chunks of a snapshot that arrive (Figure 13, Receiver implementation, 2 to 4).
@Suite("A snapshot that arrives")
struct IncomingSnapshots {
  private let data = Array(UInt8(0)..<100)

  private func expect(_ incoming: IncomingSnapshot, _ bytes: Int, _ story: String) throws {
    try require(
      incoming.count == bytes, .installation,
      "\(story). Expected: \(count(bytes, "byte")) of the snapshot. Got: \(incoming.count).")
  }

  @Test("Chunks in order make up the snapshot, and the last one completes it", .graded("Figure 13 (2–4)"))
  func inOrder() {
    lab.inspect {
      for size in noted([1, 7, 50, 99, 100, 200]) {
        let original = snapshot(data)
        var incoming = IncomingSnapshot()
        for start in noted(stride(from: 0, to: 100, by: size)) {
          let end = min(100, start + size)
          let result = incoming.receive(chunk(start..<end, of: original))
          try require(
            result == (end == 100 ? original : nil), .installation,
            """
            A snapshot of 100 bytes arrives in chunks of \(size). Expected after \(count(end, "byte")): \
            \(end == 100 ? "the snapshot" : "no snapshot yet"). Got: \(words(for: result, beside: original)).
            """)
        }
      }
    }
  }

  @Test("An empty snapshot is complete with its only chunk", .graded("Figure 13 (2–4)"))
  func empty() {
    lab.inspect {
      var incoming = IncomingSnapshot()
      let result = incoming.receive(chunk(0..<0, of: snapshot([])))
      try require(
        result == snapshot([]), .installation,
        """
        A snapshot of 0 bytes arrives in one chunk, the last. Expected: the snapshot. Got: \
        \(words(for: result, beside: snapshot([]))).
        """)
    }
  }

  @Test("A duplicate chunk, and one that comes too early, change nothing", .graded("Figure 13 (3): the offset"))
  func outOfOrder() {
    lab.inspect {
      let original = snapshot(data)
      var incoming = IncomingSnapshot()
      func receive(_ range: Range<Int>, _ story: String, leaving count: Int) throws {
        let isComplete = incoming.receive(chunk(range, of: original)) != nil
        try require(!isComplete, .installation, "\(story). Expected: the snapshot is not complete. It is.")
        try expect(incoming, count, story)
      }
      try receive(20..<40, "The second chunk arrives first", leaving: 0)
      try receive(0..<20, "Then the first", leaving: 20)
      try receive(0..<20, "The first again", leaving: 20)
      try receive(40..<60, "The third, without the second", leaving: 20)
      try receive(80..<100, "The last, too early", leaving: 20)
      try receive(20..<40, "The second", leaving: 40)
      try receive(0..<20, "The first, once more", leaving: 40)
      try receive(40..<80, "The third", leaving: 80)
      let result = incoming.receive(chunk(80..<100, of: original))
      try require(
        result == original, .installation,
        "All chunks have arrived in order. Expected: the snapshot. Got: \(words(for: result, beside: original)).")
    }
  }

  @Test("A chunk of another snapshot, or of another leader, begins anew", .graded("Figure 13 (2)"))
  func others() {
    lab.inspect {
      let original = snapshot(data)
      let newer = snapshot(data.reversed(), through: at(1, 9))
      let others: [(name: String, chunk: InstallSnapshot)] = [
        ("of a newer snapshot", chunk(0..<10, of: newer)),
        ("of the leader of the next term, whose bytes differ", chunk(0..<10, of: original, in: 4)),
        ("of a snapshot through the same index in another term", chunk(0..<10, of: snapshot(data, through: at(2, 5)))),
      ]
      for (name, other) in noted(others) {
        var incoming = IncomingSnapshot()
        _ = incoming.receive(chunk(0..<60, of: original))
        _ = incoming.receive(other)
        try expect(incoming, 10, "60 bytes arrived, then the first 10 \(name)")
        incoming = IncomingSnapshot()
        _ = incoming.receive(chunk(0..<10, of: original))
        let further = InstallSnapshot(
          term: other.term, snapshot: other.snapshot, offset: 10, data: Array(data[10..<100]), isLast: true)
        try require(
          incoming.receive(further) == nil, .installation,
          """
          10 bytes arrived, then the second chunk \(name). Expected: the two are not put together. They are, and the \
          snapshot is complete.
          """)
        try expect(incoming, 0, "10 bytes arrived, then the second chunk \(name)")
      }
    }
  }
}
