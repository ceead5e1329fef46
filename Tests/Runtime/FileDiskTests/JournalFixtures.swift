import Vocabulary

/// Journals that earlier releases wrote: a69725d in format 1, and cd285d9e in format 2. Never regenerate them.
enum JournalFixtures {
  /// The example in `Notes/reference/journal-format.md` of a69725d.
  static let format1Example = bytes(
    """
    526166744c6162310a000000594bd6db0103000000000000000207dbafc12200000043c33be5020000000000000000030000000000000000
    03000000000000000103000000783d31632640c20900000027c20ede03010000000000000077e28afa
    """)

  /// Every kind of record and entry. `states(learners:)` describes the six records.
  static let format1 = bytes(
    """
    526166744c6162310a000000594bd6db01020000000000000000b87daad41f000000fe5457c6040200000000000000050000000000000001
    070000000000000073746174654996aac74900000000a806f002050000000000000002000000000000000002000000000000000202070000
    00000000000e0000000000000002000000000000000103000000783d3102000000000000000100000000648e69dc0a000000f8e731db0103
    00000000000000021aa04df909000000c57328c4030800000000000000d665dcf31b00000030d539cd020800000000000000030000000000
    000002010e00000000000000663151ee
    """)

  /// The offsets at which the frames of `format1` begin, and its length.
  static let format1Boundaries = [8, 30, 73, 158, 180, 201, 240]

  /// The same records, with S5 as a learner in the last configuration.
  static let format2 = bytes(
    """
    526166744c6162320a000000594bd6db01020000000000000000b87daad427000000093c1acd040200000000000000050000000000000001
    0700000000000000000000000000000073746174659c5425e051000000f6a288e90205000000000000000200000000000000000200000000
    000000020207000000000000000e00000000000000000000000000000002000000000000000103000000783d310200000000000000010000
    00004b9013ca0a000000399e5be1010300000000000000023bb111e709000000f8a8dae60308000000000000006f9275fc23000000789552
    d0020800000000000000030000000000000002010e000000000000001000000000000000b24a37eb
    """)

  /// The journal of a `KeyValueServer` that is the only server of its cluster. Its requests were:
  ///
  /// 1. Session 3 appends "1" to `a` as command 2.
  /// 2. Session 5 sets `b` to "x" by compare-and-swap as command 2.
  /// 3. Session 7 is opened and not used. The server takes a snapshot.
  /// 4. Session 3 appends "2" to `a` as command 3.
  /// 5. Session 9 is opened, and appends "3" to `a` as command 2.
  static let format1Service = bytes(
    """
    526166744c6162310a000000594bd6db0101000000000000000192f26effa000000069af42c3040100000000000000070000000000000001
    0100000000000000320000000000000003000000000000000300000000000000020000000000000000000000000000000100000000000000
    0305000000000000000200000000000000320000000000000001000000000000000407000000000000000000000000000000320000000000
    0000000000000000000001000000610100000031010000006201000000788e6e83e23a0000007dadfdda0207000000000000000100000000
    00000001240000003200000000000000030000000000000002030000000000000003010000006101000000327018cac027000000c92f81c4
    020800000000000000010000000000000001110000003200000000000000010000000000000001d4c651e53a0000005d37abf70209000000
    00000000010000000000000001240000003200000000000000020000000000000002090000000000000003010000006101000000330370c4
    e7
    """)

  /// The state before the first record of `format1` or `format2`, and after each record.
  static func states(learners: ServerSet = []) -> [PersistentState] {
    let metadata = SnapshotMetadata(
      last: LogPosition(term: 2, index: 5), configuration: Configuration(voters: [1, 2, 3]))
    let snapshot = Snapshot(metadata, data: Array("state".utf8))
    let kept = [
      Entry(term: 2, .noop), Entry(term: 2, .configuration(Configuration(groups: [[1, 2, 3], [2, 3, 4]]))),
      Entry(term: 2, .command(Array("x=1".utf8))),
    ]
    let truncated = Entry(term: 2, .command([]))
    let last = Entry(term: 3, .configuration(Configuration(voters: [2, 3, 4], learners: learners)))
    return [
      PersistentState(),
      PersistentState(term: 2),
      PersistentState(term: 2, snapshot: snapshot),
      PersistentState(term: 2, snapshot: snapshot, entries: kept + [truncated]),
      PersistentState(term: 3, vote: 2, snapshot: snapshot, entries: kept + [truncated]),
      PersistentState(term: 3, vote: 2, snapshot: snapshot, entries: kept),
      PersistentState(term: 3, vote: 2, snapshot: snapshot, entries: kept + [last]),
    ]
  }

  private static func bytes(_ hex: String) -> [UInt8] {
    let digits: [UInt8] = hex.compactMap(\.hexDigitValue).map { UInt8($0) }
    return stride(from: 0, to: digits.count, by: 2).map { (index: Int) in
      let high = digits[index]
      let low = digits[index + 1]
      return high << 4 | low
    }
  }
}
