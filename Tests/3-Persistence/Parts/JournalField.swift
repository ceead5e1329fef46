import LabSuite
import Persistence

/// A field of a journal file, with advice for when `Journal.append` gets it wrong. The file is a fixed signature
/// followed by one frame per record. A frame adds a length and two checksums to its record.
struct JournalField {
  let name: String
  let range: Range<Int>
  let advice: String
  /// Whether the file contains the whole field and, for the signature or a checksum, the right value.
  let isValid: Bool

  static let adviceOnExtraBytes = "The file ends with its last frame. Check that each record is written exactly once."

  /// Splits a journal into its signature and the fields of `frames` frames, which are numbered from 1.
  static func all(in bytes: [UInt8], frames: Int) -> [JournalField] {
    var fields: [JournalField] = []
    var offset = 0
    @discardableResult
    func read(_ name: String, count: Int, expecting expected: [UInt8]? = nil, advice: String) -> ArraySlice<UInt8> {
      let value = bytes.dropFirst(offset).prefix(count)
      let isValid = expected?.elementsEqual(value) ?? (value.count == count)
      fields.append(JournalField(name: name, range: offset..<offset + count, advice: advice, isValid: isValid))
      offset += count
      return value
    }
    read(
      "the signature", count: 8, expecting: Array("RaftLab2".utf8),
      advice: "Check that the first write starts at offset 0 with the signature, and that no later write overlaps it.")
    for frame in (1...).prefix(frames) {
      let frameOffset = offset
      let lengthBytes = read(
        "the length of frame \(frame)", count: 4,
        advice: """
          Frames follow the signature without gaps, one per record. Check where each write starts, and that only the \
          first one includes the signature.
          """)
      // The checksum covers the length as an 8-byte number.
      read(
        "the length checksum of frame \(frame)", count: 4,
        expecting: checksum(of: lengthBytes + [0, 0, 0, 0], at: frameOffset),
        advice:
          "This checksum covers the frame's offset in the file, \(frameOffset). Which offset do you pass to `frame`?")
      // The length is little-endian.
      let recordLength = lengthBytes.reversed().reduce(0) { $0 << 8 | Int($1) }
      let record = read(
        "the record of frame \(frame)", count: recordLength,
        advice: "Check the order of the records, and whether a later write overlaps this one. Is `length` up to date?")
      read(
        "the record checksum of frame \(frame)", count: 4, expecting: checksum(of: record, at: frameOffset),
        advice: """
          This checksum covers the record and the frame's offset, \(frameOffset). Check whether a later write overlaps \
          the frame. Is `length` up to date?
          """)
    }
    return fields
  }

  /// Returns the stored form of a checksum: the CRC-32C of the frame's offset and `bytes`, with the two highest bits
  /// set.
  private static func checksum(of bytes: ArraySlice<UInt8>, at frameOffset: Int) -> [UInt8] {
    var checksum = Checksum()
    checksum.add(UInt64(frameOffset))
    checksum.add(bytes)
    return withUnsafeBytes(of: (checksum.value | 0xC000_0000).littleEndian, Array.init)
  }
}

/// Checks that a component test's setup produced a well-formed journal with the given number of frames.
func checkJournal(_ bytes: [UInt8], frames: Int) {
  guard frames > 0 else { return }
  func firstDefect() -> String? {
    let fields = JournalField.all(in: bytes, frames: frames)
    if let field = fields.first(where: { !$0.isValid }) { return "\(field.name) is missing or wrong. \(field.advice)" }
    return fields.last?.range.upperBound == bytes.count ? nil : "more bytes follow. \(JournalField.adviceOnExtraBytes)"
  }
  checkSetup(
    firstDefect() == nil,
    "Expected `Journal.append` to produce an intact journal with \(frames) record(s), but \(firstDefect() ?? "")")
}
