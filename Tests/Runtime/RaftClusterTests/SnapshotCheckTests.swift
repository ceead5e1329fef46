import Bytes
import Foundation
import RaftCluster
import TestTraits
import Testing

/// A state with a cache, whose format and decoder a test chooses.
private struct Inventory: ReplicatedStateMachine, Codable {
  enum Format: CaseIterable { case standard, unsortedArray, plainJSON, checksummed }
  enum Flaw { case dropsCount, reversesQueue, wrongType, longError }
  enum CodingKeys: CodingKey { case count, queue, tags, price }

  @TaskLocal static var format = Format.standard
  @TaskLocal static var flaw: Flaw?

  var count = 7
  var queue = ["secret", "b"]
  var tags = Set([1, 2])
  var price = Decimal(1)
  var cache: Int?

  init() { cache = 5 }

  init(from decoder: any Decoder) throws {
    let container = try decoder.container(keyedBy: CodingKeys.self)
    count = Self.flaw == .dropsCount ? 0 : try container.decode(Int.self, forKey: .count)
    queue = try container.decode([String].self, forKey: .queue)
    tags = try container.decode(Set<Int>.self, forKey: .tags)
    price = try container.decode(Decimal.self, forKey: Self.flaw == .wrongType ? .queue : .price)
    if Self.flaw == .reversesQueue { queue.reverse() }
  }

  func encode(to encoder: any Encoder) throws {
    if Self.flaw == .longError { throw Undecodable(String(repeating: "line\n", count: 1000)) }
    var container = encoder.container(keyedBy: CodingKeys.self)
    try container.encode(count, forKey: .count)
    try container.encode(queue, forKey: .queue)
    try container.encode(price, forKey: .price)
    let tags: any Encodable = Self.format == .standard ? tags : Array(tags)
    try container.encode(tags, forKey: .tags)
  }

  func snapshot() throws -> [UInt8] {
    let json = try Self.format == .plainJSON ? Array(JSONEncoder().encode(self)) : CanonicalJSON.encode(self)
    guard Self.format == .checksummed else { return json }
    return json + withUnsafeBytes(of: Int64(json.hashValue), Array.init)
  }

  init(snapshot: [UInt8]) throws {
    self = try CanonicalJSON.decode(snapshot.dropLast(Self.format == .checksummed ? 8 : 0))
  }

  func apply(_ command: Int, at position: Int) -> Int { 0 }
}

/// `checkedSnapshot` verifies that a snapshot restores the state. It also reports whether the snapshot is *canonical*:
/// equal states then have equal bytes on every server.
@Suite("Checking a snapshot", .deadline)
struct SnapshotCheckTests {
  @Test("a custom format is never canonical, because its order may differ in another process")
  func customFormat() throws {
    struct Raw: ReplicatedStateMachine {
      var bytes: [UInt8] = [1, 2, 3]
      init() {}
      init(snapshot: [UInt8]) { bytes = snapshot }
      func snapshot() -> [UInt8] { bytes }
      func apply(_ command: Int, at position: Int) -> Int { 0 }
    }
    #expect(try !Raw().checkedSnapshot().isCanonical)
  }

  @Test(
    "a cache and hash order are accepted, and an unsorted format is not canonical", arguments: Inventory.Format.allCases
  )
  private func working(format: Inventory.Format) throws {
    try Inventory.$format.withValue(format) {
      for size in Array(repeating: 2, count: 10) + [50, 5000] {
        var state = Inventory()
        state.tags = Set(1...size)
        state.price = .nan
        let (bytes, isCanonical) = try state.checkedSnapshot()
        let restored = try Inventory(snapshot: bytes)
        #expect(isCanonical == (format == .standard))
        #expect(restored.tags == state.tags)
      }
    }
  }

  @Test(
    "a large state is canonical only if the library has sorted its sets",
    arguments: [Inventory.Format.standard, .unsortedArray, .plainJSON])
  private func large(format: Inventory.Format) throws {
    try Inventory.$format.withValue(format) {
      // The two tags keep their order in half of all copies.
      for _ in 1...20 {
        var state = Inventory()
        state.queue = [String(repeating: "x", count: 20_000)]
        let isCanonical = try state.checkedSnapshot().isCanonical
        #expect(isCanonical == (format == .standard))
      }
    }
  }

  @Test("a large state with nested collections and Foundation's types is canonical")
  func nested() throws {
    struct Nested: ReplicatedStateMachine, Codable {
      enum OptionalSet: Codable { case some(Set<Int>?), none }
      var sets: [Set<String>: [Int: OptionalSet]] = [["a", "b"]: [1: .some([1, 2]), 2: .none], []: [:]]
      var ids = [UUID(): Date(timeIntervalSince1970: 1), UUID(): nil]
      var data = Data(count: 20_000)
      var link = URL(string: "a:b")
      var range = Duration.zero ... .seconds(1)
      func apply(_ command: Int, at position: Int) -> Int { 0 }
    }
    #expect(try Nested().checkedSnapshot().isCanonical)
  }

  @Test("a Decimal with trailing zeros is accepted, but is not canonical")
  func nonCompactDecimal() throws {
    struct Fields: Decodable {
      let decimal: Decimal
      init(from decoder: any Decoder) throws { decimal = try Decimal(from: decoder) }
    }
    let json = #"{"exponent":-2,"length":1,"isNegative":false,"isCompact":false,"mantissa":[100,0,0,0,0,0,0,0]}"#
    var state = Inventory()
    state.price = try JSONDecoder().decode(Fields.self, from: Data(json.utf8)).decimal
    #expect(try !state.checkedSnapshot().isCanonical)
  }

  @Test(
    "a faulty snapshot is rejected in one short line, without the state's data",
    arguments: [
      (Inventory.Flaw.dropsCount, Inventory.Format.standard, "differs from the original (in count"),
      (.dropsCount, .plainJSON, "differs from the original (in count"),
      (.reversesQueue, .standard, "differs from the original (in queue"),
      (.wrongType, .standard, "cannot be restored"),
      (.longError, .standard, "cannot be encoded"),
    ])
  private func faulty(flaw: Inventory.Flaw, format: Inventory.Format, phrase: String) throws {
    let error = try #require(throws: Undecodable.self) {
      try Inventory.$format.withValue(format) {
        try Inventory.$flaw.withValue(flaw) { try Inventory().checkedSnapshot() }
      }
    }
    let reason = error.description
    #expect(reason.contains(phrase))
    #expect(reason.count < 300 && !reason.contains("\n") && !reason.contains("secret"))
  }
}
