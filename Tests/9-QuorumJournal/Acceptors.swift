import Checkers
import JournalProtocol
import JournalRules
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests how one node handles Prepare and Accept, the two requests with which a new writer recovers a segment. A
/// segment is identified by its first index, and `in:` gives an epoch. A string such as "a b" stands for one edit per
/// word.
@Suite("Acceptors")
struct Acceptors {
  @Test("Prepare returns the copy of the requested segment, unless it is empty", .graded("HDFS-3077"))
  func prepared() {
    lab.examine(servers: 1) { cluster in
      try cluster.send(.segment(1, .prepare, in: 1), expecting: .prepared(nil), .segmentRecovery)
      try cluster.startSegment(1, with: "a b", in: 1)
      try cluster.startSegment(3, with: "", in: 1)
      try cluster.send(.segment(3, .prepare, in: 2), from: 2, expecting: .prepared(nil), .segmentRecovery)
      let copy = segment(1, "a b", .open, in: 1)
      try cluster.send(.segment(1, .prepare, in: 2), from: 2, expecting: .prepared(copy), .segmentRecovery)
      try cluster.send(.segment(1, .append(edits("c"), at: 3), in: 1), expecting: .fenced(by: 2), .fencing)
    }
  }

  @Test("Accept replaces the edits and the epoch of any unfinalized copy", .graded("HDFS-3077"))
  func accepted() {
    lab.examine(servers: 1) { cluster in
      var epoch: Epoch = 1
      try cluster.startSegment(1, with: "a b", in: epoch)
      // The new edits are the same, then as many but different, then fewer, and then more.
      for contents in ["a b", "x y", "x", "x y z"] {
        epoch = epoch.next
        try cluster.send(.segment(1, .accept(edits(contents)), in: epoch), expecting: .done)
        try cluster.restart(1)
        try cluster.expectSegments(segment(1, contents, .accepted, in: epoch), rule: .segmentRecovery)
      }
    }
  }

  @Test("An accepted copy can be finalized, but not extended", .graded("HDFS-3077"))
  func closed() {
    lab.examine(servers: 1) { cluster in
      try cluster.send(.segment(1, .accept(edits("a")), in: 2), expecting: .done)
      let append = JournalRequest.segment(1, .append(edits("b"), at: 2), in: 2)
      try cluster.runOnCopy { try $0.send(append, expecting: .outOfSync, .segmentRecovery) }
      try cluster.send(.segment(1, .finalize(end: 2), in: 2), expecting: .done)
      try cluster.send(.segment(1, .accept(edits("a")), in: 3), expecting: .done)
      try cluster.expectSegments(segment(1, "a", .finalized, in: 2), rule: .finalizedSegments)
    }
  }

  @Test("Starting a segment discards a copy that an earlier recovery had accepted", .graded("HDFS-3077"))
  func startedAgain() {
    lab.enforcing(.segmentRecovery).examine(servers: 1) { cluster in
      try cluster.send(.segment(1, .accept(edits("a")), in: 2), expecting: .done)
      try cluster.send(.segment(1, .start, in: 3), from: 2, expecting: .done)
      try cluster.expectSegments(segment(1, "", .open, in: 3), rule: .segmentRecovery)
    }
  }

  @Test("After a crash at any point of Accept, a node has either the old copy or the new one", .graded("HDFS-3077"))
  func atomic() {
    lab.examine(servers: 1) { cluster in
      try cluster.startSegment(1, with: "a b c", in: 1)
      let oldCopy = segment(1, "a b c", .open, in: 1)
      let newCopy = segment(1, "x y", .accepted, in: 2)

      try cluster.crashAtEveryPoint(of: .segment(1, .accept(newCopy.edits), in: 2)) { cluster, hasReplied in
        let copies = try cluster.segments(of: 1) ?? []
        // `preserves` compares the edits, and the rank that a recovery would give each copy.
        try require(
          copies.preserves([newCopy]) || (copies.preserves([oldCopy]) && !hasReplied), .safety(.segmentRecovery),
          """
          Expected S1 to restart with \(hasReplied ? "" : "\(oldCopy), or with ")\(newCopy), but it has \
          \(copies.inWords).
          """,
          advice: "Which writes does Accept make, and what is on the disk if only some of them happen?")

        // The torn write must not damage what the node saves next.
        try cluster.send(.segment(1, .accept(newCopy.edits), in: 3), from: 2, expecting: .done)
        try cluster.restart(1)
      }
    }
  }

  @Test("Each request has the specified result on every kind of copy", .graded("HDFS-3077"))
  func everyCopy() {
    let empty = segment(1, "", .open, in: 2)
    let open = segment(1, "a b", .open, in: 2)
    let accepted = segment(1, "a b", .accepted, in: 2)
    let finalized = segment(1, "a b", .finalized, in: 2)
    let restarted = segment(1, "", .open, in: 3)
    let reaccepted = segment(1, "a b", .accepted, in: 3)
    // The batch repeats the copy's edits, which does not make it a duplicate.
    let append = SegmentOperation.append(open.edits, at: 3)
    let finalize = SegmentOperation.finalize(end: 3)

    let copies = [nil, empty, open, accepted, finalized]
    // The copy that results from each of `copies`, or nil if the operation does not fit it (`.outOfSync`).
    let table: [(operation: SegmentOperation, epoch: Epoch, results: [Segment?])] = [
      (.start, 3, [restarted, restarted, restarted, restarted, nil]),
      (append, 2, [nil, nil, segment(1, "a b a b", .open, in: 2), nil, nil]),
      (append, 3, [nil, nil, nil, nil, nil]),
      (finalize, 2, [nil, nil, finalized, finalized, finalized]),
      (finalize, 3, [nil, nil, nil, nil, finalized]),
      (.accept(open.edits), 3, [reaccepted, reaccepted, reaccepted, reaccepted, finalized]),
    ]

    lab.enforcing(.nodeReplies).examine(servers: 1) { cluster in
      for (column, copy) in copies.enumerated() {
        for laterSegment in [nil, segment(9, "y", .open, in: 2), segment(9, "y", .finalized, in: 2)] {
          let storedCopies = [copy, laterSegment].compactMap { $0 }
          try cluster.runOnCopy { cluster in
            try cluster.store(storedCopies)
            let lastSegment = storedCopies.last { !$0.edits.isEmpty }?.first
            try cluster.send(.newEpoch(3), expecting: .granted(lastSegment: lastSegment), .segmentRecovery)
            let prepared = JournalReply.prepared(copy == empty ? nil : copy)
            try cluster.send(.segment(1, .prepare, in: 3), expecting: prepared, .segmentRecovery)
          }

          for (operation, epoch, results) in table {
            try cluster.runOnCopy { cluster in
              try cluster.store(storedCopies)
              try cluster.send(
                .segment(1, operation, in: epoch), expecting: results[column] == nil ? .outOfSync : .done)
              try cluster.expectEdits(of: [results[column] ?? copy, laterSegment].compactMap { $0 })
            }
          }
        }
      }

      // Also compare every short sequence of requests with the recorded results.
      try cluster.checkEverySequence()
    }
  }
}
