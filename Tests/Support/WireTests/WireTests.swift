import Bytes
import Simulator
import TestTraits
import Testing
import Vocabulary
import Wire

@Suite("Wire encoding", .deadline)
struct WireTests {
  private func expectRoundTrip<Value: WireValue & Equatable>(_ values: [Value]) throws {
    for value in values { #expect(try Value(decoding: value.encoded) == value) }
  }

  @Test("values survive an encoding round trip")
  func roundTrips() throws {
    try expectRoundTrip(SampleValues.messages)
    try expectRoundTrip(SampleValues.effects)
    try expectRoundTrip(SampleValues.states)
    try expectRoundTrip(SampleValues.settings)
    try expectRoundTrip(SampleValues.statuses)
    try expectRoundTrip([nil, .zero] as [Index?])
    try expectRoundTrip([DiskImage(savedState: SampleValues.states[1], files: ["a": [1], "b": [], "journal": [2, 3]])])
    try expectRoundTrip([Request(number: 1, .open), Request(number: .max, .command([5], in: 4))])
    try expectRoundTrip([MembershipStatus(configuration: SampleValues.joint, index: 3, isSticky: true)])
    try expectRoundTrip([
      Proposal.accepted(at: SampleValues.maxPosition), .refused(leader: 3), .refused(leader: nil),
      .postponed(.leadershipTransfer(to: 2)),
    ])
    try expectRoundTrip([
      Compaction.done(through: .origin), .outdated(by: .origin), .beyondCommitted(3), .tooLarge, .postponed,
    ])
    try expectRoundTrip([MembershipChange.add(1), .remove(2), .replace(with: [1, 2]), .setLearners([3])])
    try expectRoundTrip(
      [ChangeAnswer.accepted]
        + [
          .notLeader(nil), .notLeader(2), .anotherChange, .tooEarly, .alreadyMember(1), .notMember(1), .unchanged,
          .noVoterLeft, .moreThanOne, .leadershipTransfer, .leaderIsAlive,
        ].map { ChangeAnswer.refused($0) })
  }

  @Test("the encoding is stable, so that servers of different versions can communicate")
  func stableBytes() {
    let request = Message.requestVote(RequestVote(term: 3, last: LogPosition(term: 2, index: 258)))
    #expect(request.encoded == [0, 3, 0, 0, 0, 0, 0, 0, 0, 2, 0, 0, 0, 0, 0, 0, 0, 2, 1, 0, 0, 0, 0, 0, 0])
    let entry = Entry(term: 1, .command([65, 66]))
    #expect(entry.encoded == [1, 0, 0, 0, 0, 0, 0, 0, 1, 2, 0, 0, 0, 65, 66])
    let effect = Effect.arm(.election, .seconds(1) ... .seconds(2))
    #expect(
      effect.encoded == [1, 8, 0, 0, 0] + Array("election".utf8) + [1] + Array(repeating: 0, count: 15) + [2]
        + Array(repeating: 0, count: 15))
  }

  @Test(
    "invalid bytes are rejected with a reason",
    arguments: [
      ([], "the data is truncated"), ([99], "99 is not a valid message kind"),
      ([1, 0, 0, 0, 0, 0, 0, 0, 0, 2], "2 is not a valid Boolean"),
      ([1, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0], "the data has trailing bytes"),
    ] as [([UInt8], String)])
  func refuses(bytes: [UInt8], reason: String) {
    let failure = #expect(throws: Undecodable.self) { try Message(decoding: bytes) }
    #expect(failure?.description == reason)
  }

  @Test("a length that exceeds the remaining input is rejected")
  func distrustsLengths() {
    // Keep everything before the number of entries.
    let header = Message.appendEntries(AppendEntries(term: 1, previous: .origin, commitIndex: 0)).encoded.prefix(33)
    #expect(throws: Undecodable.self) { try Message(decoding: header + [255, 255, 255, 255]) }
  }

  @Test("corrupted input is either rejected or re-encodes to the same bytes", arguments: 1...4)
  func arbitraryBytes(seed: UInt64) {
    var random = Random(seed: seed)
    let samples = SampleValues.effects.map(\.encoded)
    var decodedCount = 0
    for _ in 0..<50_000 {
      var bytes = samples[Int(random.below(UInt64(samples.count)))]
      for _ in 0...random.below(3) {
        bytes[Int(random.below(UInt64(bytes.count)))] = random.chance(0.5) ? UInt8(random.below(12)) : .max
      }
      guard let effect = try? Effect(decoding: bytes) else { continue }
      decodedCount += 1
      guard effect.encoded == bytes else {
        Issue.record("Expected \(effect) to re-encode as \(bytes), but got \(effect.encoded).")
        return
      }
    }
    #expect(decodedCount > 1000)
  }
}
