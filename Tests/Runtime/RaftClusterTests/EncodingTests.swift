import Foundation
import RaftCluster
import TestTraits
import Testing

@Suite("The typed API's encodings", .deadline)
struct EncodingTests {
  private enum Color: String, Codable, CaseIterable { case red, green, blue, black, white }
  private enum Shape: Codable, Hashable { case dots(Set<Int>) }

  private struct Member: Codable, Hashable {
    let id: ServerID
    let address: Address
  }

  /// Has every kind of collection whose order depends on hashing, and values that JSON encoders often mishandle.
  private struct Everything: Codable, Equatable {
    var set: Set<String>
    var optional: Set<Int>?
    var nested: [String: [Set<Set<Int>>]]
    var byNumber: [Int: Set<Color>]
    var byColor: [Color: Shape]
    var byID: [UUID: Member]
    var numbers: [Double] = [.infinity, -.infinity, 0.1, .leastNonzeroMagnitude]
    var wide = Int128.max
    var large = UInt64.max
    var data = Data([0, 255])
    var date = Date(timeIntervalSinceReferenceDate: 1.1)
    var decimal = Decimal(string: "0.1")
    var url = URL(string: "https://example.com/a?b")
    var text = "\u{FEFF}\"\0\n/é👩‍💻"
    var duration = Duration.milliseconds(1)

    /// Creates the same value from different insertion orders and capacities.
    init(shuffling numbers: [Int]) {
      func set<Element>(_ elements: [Element]) -> Set<Element> {
        Set(minimumCapacity: .random(in: 0...200)).union(elements.shuffled())
      }
      self.set = set(numbers.map(String.init))
      optional = set(numbers)
      nested = ["a": [set(numbers.map { set([$0, $0 + 1, $0 + 2]) })], "b": []]
      byNumber = Dictionary(uniqueKeysWithValues: numbers.map { ($0, set(Color.allCases)) }.shuffled())
      byColor = Dictionary(uniqueKeysWithValues: Color.allCases.map { ($0, .dots(set(numbers))) }.shuffled())
      byID = Dictionary(
        uniqueKeysWithValues: numbers.shuffled().map { number in
          let id = UUID(uuid: (UInt8(number), 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0))
          return (id, Member(id: ServerID(number), address: Address(host: "::1", port: UInt16(number))))
        })
    }
  }

  @Test("equal values have equal bytes, and decode to themselves")
  func canonical() throws {
    let values = (1...10).map { _ in Everything(shuffling: Array(1...12)) }
    let encodings = try Set(values.map(CanonicalJSON.encode))
    #expect(encodings.count == 1)
    for bytes in encodings { #expect(try CanonicalJSON.decode(bytes) == values[0]) }
    #expect(try (CanonicalJSON.decode(CanonicalJSON.encode(Double.nan)) as Double).isNaN)
  }

  @Test("a hand-written encoding is sorted in every kind of container")
  func containers() throws {
    struct CustomEncoded: Encodable {
      enum Key: CodingKey { case list }

      func encode(to encoder: any Encoder) throws {
        let set = Set(1...9)
        var outer = encoder.container(keyedBy: Key.self)
        var list = outer.nestedUnkeyedContainer(forKey: .list)
        var keyed = list.nestedContainer(keyedBy: Key.self)
        try keyed.encode(set, forKey: .list)
        var single = outer.superEncoder().singleValueContainer()
        try single.encode(set)
      }
    }
    #expect(
      String(decoding: try CanonicalJSON.encode(CustomEncoded()), as: UTF8.self)
        == #"{"list":[{"list":[1,2,3,4,5,6,7,8,9]}],"super":[1,2,3,4,5,6,7,8,9]}"#)
  }

  @Test(
    "a decoding error names the property",
    arguments: [
      (#"{"id":1}"#, "the property \"address\" is missing"),
      (#"{"id":65,"address":"a:1"}"#, "65 is not a server ID (at id)"),
      (#"{"id":1,"address":"a"}"#, "is not a valid address"),
    ])
  func errors(json: String, cause: String) {
    let error = #expect(throws: (any Error).self) { try CanonicalJSON.decode(Array(json.utf8)) as Member }
    #expect(error.map { "\($0)" }?.contains(cause) == true)
  }

  @Test("format 1 of a log entry and of a snapshot stays readable")
  func fixtures() throws {
    func fixture(_ name: String) throws -> [UInt8] {
      try Array(
        Data(contentsOf: URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures/\(name)")))
    }
    var typedMachine = try TypedMachine<NewerTextList>(serialized: fixture("snapshot-1"))
    let results = try CallResult.all(in: typedMachine.apply([fixture("commands-1")])[0])
    #expect(typedMachine.machine.texts == ["a", "b", "c", "d"])
    guard case .json(let json)? = results.last else { throw CancellationError() }
    #expect(try CanonicalJSON.decode(json) == "4")
  }

  @Test("data in another format is rejected, never skipped")
  func foreignData() throws {
    #expect(throws: (any Error).self) { try TypedMachine<TextList>(serialized: Array("RaftApp2........{}".utf8)) }
    // 0xC1 tags a batch of commands, and 0xC2 a minimum position. Both are truncated here.
    for entry in [[], Array("increment".utf8), [0xC1, 9, 0, 0, 0], [0xC2]] {
      var typedMachine = TypedMachine<TextList>()
      #expect(typedMachine.validationError(for: entry) != nil)
      #expect(typedMachine.apply([entry]) == [])
      #expect(typedMachine.fatalErrorMessage != nil)
    }
  }

  @Test("Foundation's names are not ambiguous")
  func foundation() {
    let types: [Any.Type] = [Timer.self, Progress.self]
    #expect(types.allSatisfy { $0 is AnyClass })
  }
}
