import Foundation
import RaftCluster
import TestTraits
import Testing

private typealias Value = Codable & Hashable

private struct Property<Wrapped: Value>: Value { var value: Wrapped }
private struct OptionalProperty<Wrapped: Value>: Value { var value: Wrapped? }

/// Stores a value in every kind of container in which it can be encoded.
private struct InEveryContainer<Wrapped: Value>: Value {
  enum Case: Value { case payload(Wrapped) }

  let property: Wrapped
  let optional: Wrapped?
  let array: [Wrapped?]
  let set: Set<Wrapped>
  let payload: Case
  let byKey: [Wrapped: Int]
  let byName: [String: Wrapped]
  let byNumber: [Int: Wrapped]
  var decimal = Decimal(1)

  init(_ value: Wrapped) {
    property = value
    optional = value
    array = [value, nil]
    set = [value]
    payload = .payload(value)
    byKey = [value: 1]
    byName = ["a": value]
    byNumber = [.min: value]
  }
}

/// A deeply nested value that creates each level on demand, because releasing a deep enum would itself overflow the
/// stack.
private struct Nested: Encodable, Hashable {
  enum Kind: CaseIterable { case object, array, set, wrapper }

  let kind: Kind
  let levels: Int

  func encode(to encoder: any Encoder) throws {
    guard levels > 0 else { return try levels.encode(to: encoder) }
    let next = Nested(kind: kind, levels: levels - 1)
    switch kind {
    case .object: try ["next": next].encode(to: encoder)
    case .array: try [next].encode(to: encoder)
    case .set: try Optional(Set([next, Nested(kind: kind, levels: -1)])).encode(to: encoder)
    case .wrapper: try Optional(next).encode(to: encoder)
    }
  }
}

@Suite("A value round-trips or is reported", .deadline)
struct RoundTripTests {
  private func roundTrip<Wrapped: Codable>(_ value: Wrapped) throws -> Wrapped {
    try CanonicalJSON.decode(CanonicalJSON.encode(value))
  }

  /// The JSON of a value, or the reason why it has none.
  private func jsonOrError(_ value: some Encodable) -> String {
    do { return String(decoding: try CanonicalJSON.encode(value), as: UTF8.self) } catch { return "\(error)" }
  }

  /// Checks each value in every container, also next to a `Decimal` NaN, which takes another path through the decoder.
  private func expectRoundTrip<Wrapped: Value>(_ values: Wrapped...) throws {
    let foundationEncoder = JSONEncoder()
    foundationEncoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    foundationEncoder.nonConformingFloatEncodingStrategy = .convertToString(
      positiveInfinity: "inf", negativeInfinity: "-inf", nan: "nan")
    for value in values {
      // A NaN is not equal to itself.
      #expect(try roundTrip(value) == value || value != value)
      for decimal in [1, Decimal.nan] {
        var containers = InEveryContainer(value)
        containers.decimal = decimal
        let restored = try roundTrip(containers)
        #expect(restored == containers || value != value)
        #expect(try CanonicalJSON.encode(restored) == Array(foundationEncoder.encode(containers)))
      }
    }
  }

  @Test("special values round-trip in every container, with the bytes that JSONEncoder writes")
  func special() throws {
    struct EncodesNothing: Value { func encode(to encoder: any Encoder) {} }
    try expectRoundTrip(Decimal.nan, .greatestFiniteMagnitude, .leastFiniteMagnitude, .leastNonzeroMagnitude, .pi)
    try expectRoundTrip(Double.nan, .infinity, -.infinity, -0.0, .leastNonzeroMagnitude, .greatestFiniteMagnitude)
    try expectRoundTrip(Float.nan, .infinity, -0.0, .leastNonzeroMagnitude, .greatestFiniteMagnitude)
    try expectRoundTrip(CGFloat.nan, .infinity, -0.0, .leastNonzeroMagnitude)
    #if !(os(macOS) && arch(x86_64))
      try expectRoundTrip(Float16.nan, .infinity, -0.0, .leastNonzeroMagnitude)
    #endif
    for time in [Double.nan, .infinity, 0.1] { try expectRoundTrip(Date(timeIntervalSinceReferenceDate: time)) }
    for text in ["../a", "#", "http://é.example/a b"] { try expectRoundTrip(#require(URL(string: text))) }
    try expectRoundTrip(URL(filePath: "/a b/../é%"))
    try expectRoundTrip(Data(), Data([0, 255]))
    try expectRoundTrip(Int128.min, .max)
    try expectRoundTrip(UInt128.max)
    try expectRoundTrip("", "\u{FEFF}a", "\0", "e\u{301}", "NaN", "\"NaN", "\\", "nan", "01")
    try expectRoundTrip(EncodesNothing())
  }

  @Test("an earlier release's snapshot with an unquoted NaN is restored")
  func fixture() throws {
    struct Prices: ReplicatedStateMachine, Codable {
      var note = ""
      var prices: [String: Decimal] = [:]
      func apply(_ command: Int, at position: Int) -> Int { 0 }
    }
    let file = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures/snapshot-1-nan")
    let state = try TypedMachine<Prices>(serialized: Array(Data(contentsOf: file))).machine
    #expect(state.note == "\":NaN,\0\\")
    #expect(state.prices["NaN"] == 2.5 && state.prices["free"]?.isNaN == true)
  }

  @Test("nothing else becomes a NaN", arguments: ["-NaN", "1NaN", "NaNaN", "\"NaN\"", "null", "1e300", "{}", "\"\\"])
  func malformed(element: String) {
    #expect(throws: (any Error).self) { try CanonicalJSON.decode(Array("[NaN,\(element)]".utf8)) as [Decimal] }
  }

  @Test("both the encoder and the decoder refuse a command with a Decimal NaN")
  func command() throws {
    let command = Property(value: Decimal.nan)
    let encodingError = #expect(throws: (any Error).self) { try CanonicalJSON.encodeCommand(command) }
    #expect(encodingError.map { "\($0)" } == "a command cannot contain a Decimal NaN (at value)")
    let json = try CanonicalJSON.encode(command)
    let decodingError = #expect(throws: (any Error).self) { try CanonicalJSON.decodeCommand(json) as Property<Decimal> }
    #expect(decodingError.map { "\($0)" }?.hasSuffix("cannot contain a Decimal NaN") == true)
    #expect(try CanonicalJSON.decodeCommand(CanonicalJSON.encodeCommand(["NaN": Decimal(1)])) == ["NaN": Decimal(1)])
  }

  /// Checks that encoding fails with `cause`, and that the error gives the value's path when it is in a container.
  private func expectEncodingError<Wrapped: Value>(_ value: Wrapped, _ cause: String) {
    #expect(jsonOrError(value).contains(cause))
    let wrappedValues: [any Encodable] = [
      Property(value: value), OptionalProperty(value: value), ["value": [value]], ["value": Set([[value], []])],
      ["value": [value: 1]],
    ]
    for text in wrappedValues.map({ jsonOrError($0) }) {
      #expect(text.contains(cause) && text.contains("(at value"), "\(text)")
    }
  }

  @Test("a URL that JSON would change is reported")
  func urls() throws {
    expectEncodingError(try #require(URL(string: "a", relativeTo: URL(string: "http://example.com/"))), "lose its base")
    expectEncodingError(try #require(URLComponents().url), "empty URL")
    try expectRoundTrip(URL(filePath: "relative").absoluteURL)
  }

  @Test("a nested nil is reported, unless the decoder preserves it")
  func optionals() throws {
    struct Patch: Value {
      var limit: Int?? = .some(nil)
      init() {}
      init(from decoder: any Decoder) throws { limit = try [String: Int?](from: decoder)["limit"] }
    }
    expectEncodingError(Int??.some(nil), "wraps nil")
    expectEncodingError(OptionalProperty<Int?>(value: .some(nil)), "wraps nil")
    try expectRoundTrip(Patch())
    try expectRoundTrip([Int??.none, 1])
  }

  @Test("keys and elements that would merge are reported")
  func collisions() throws {
    struct Name: Value, CodingKeyRepresentable {
      let text: String
      var codingKey: any CodingKey { text.lowercased().codingKey }
      init(_ text: String) { self.text = text }
      init(codingKey: some CodingKey) { text = codingKey.stringValue }
    }
    struct Item: Value {
      enum CodingKeys: CodingKey { case id }
      var id = 0
      var tag = 0
    }
    enum Level: Int, Value, CodingKeyRepresentable { case low }
    expectEncodingError([Name("a"): 1, Name("A"): 2], "not restored from its `codingKey`")
    expectEncodingError(Set([Item(tag: 1), Item(tag: 2)]), "same encoding")
    try expectRoundTrip(Name("a"))
    try expectRoundTrip(Level.low)
    #expect(try roundTrip(Set([Double.nan, .nan])).count == 2)
  }

  @Test("nesting is either decodable or reported, on a stack of 8 MiB")
  func depth() async {
    indirect enum Chain: Value { case end, link(Chain) }
    let (isAccepted, errors): (Bool, [String]) = await withCheckedContinuation { continuation in
      let thread = Thread {
        let chain = (1..<255).reduce(Chain.end) { chain, _ in .link(chain) }
        let deepest = [Decimal.nan: chain]
        let errors =
          Nested.Kind.allCases.map { jsonOrError(Nested(kind: $0, levels: 100_000)) } + [jsonOrError([deepest])]
        continuation.resume(returning: ((try? roundTrip(deepest)) == deepest, errors))
      }
      thread.stackSize = 8 << 20
      thread.start()
    }
    #expect(isAccepted)
    for error in errors { #expect(error.contains("more than 511 levels") && error.count < 200) }
  }
}
