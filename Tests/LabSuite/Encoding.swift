/// The expected bytes of a format, divided into named fields, so that a test can report which field is wrong.
package struct Encoding {
  private var fields: [(name: String, range: Range<Int>)] = []
  package private(set) var bytes: [UInt8] = []

  package init() {}

  /// Appends a field, whose name is a noun phrase such as "the checksum".
  package mutating func add(_ field: String, _ value: [UInt8]) {
    fields.append((field, bytes.count..<bytes.count + value.count))
    bytes += value
  }

  /// Returns the first field that differs and a sentence about it, or nil if the bytes are as expected.
  package func difference(from actual: [UInt8]) -> (field: String, text: String)? {
    guard actual != bytes else { return nil }
    let offset = zip(bytes, actual).prefix { $0 == $1 }.count
    guard let (name, range) = fields.first(where: { $0.range.contains(offset) }) else {
      return ("the end", "Expected the end at byte \(bytes.count), but it is at byte \(actual.count).")
    }
    let actualField = actual[range.clamped(to: actual.indices)]
    let outcome = actualField.isEmpty ? "the bytes end there" : "got \(actualField)"
    return (name, "Expected \(name) at byte \(range.lowerBound) to be \(bytes[range]), but \(outcome).")
  }
}
