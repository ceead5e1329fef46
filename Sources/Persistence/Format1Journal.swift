import Bytes
import Vocabulary

// This file keeps old data readable. It has no holes, and you don't need it to solve the lesson.

/// A journal in format 1, which the first release of the course wrote.
///
/// Format 1 has the frames and records of the current format, except that a configuration has no learners.
/// `Notes/journal-format.md` describes both formats and the upgrade.
struct Format1Journal {
  private static let signature = Array("RaftLab1".utf8)

  private let scan: Scan

  /// Nil unless the file has the signature of format 1 and at least one more byte.
  init?(_ bytes: [UInt8]) {
    guard bytes.count > Self.signature.count, bytes.starts(with: Self.signature) else { return nil }
    scan = Scan(bytes)
  }

  /// Appends a zero to a file that holds only the signature of format 1, and returns any other file unchanged.
  ///
  /// `Recovery` refuses such a file, but a server of the first release left one if its first frame was torn. The zero
  /// is a torn tail, so the result is an empty journal.
  static func padded(_ bytes: [UInt8]?) -> [UInt8]? {
    bytes == signature ? signature + [0] : bytes
  }

  /// The state that the journal describes, without its torn tail.
  func state() throws(CorruptJournal) -> PersistentState {
    var state = PersistentState()
    var offset = Self.signature.count
    while let record = try scan.frame(at: offset) {
      try Self.apply(record, at: offset, to: &state)
      offset += Journal.headerLength + record.count + Journal.checksumLength
    }
    return state
  }

  private static func apply(
    _ record: ArraySlice<UInt8>, at offset: Int, to state: inout PersistentState
  ) throws(CorruptJournal) {
    do throws(Undecodable) {
      try state.replay(try Record(decoding: try addingLearners(to: record)[...]))
    } catch {
      throw CorruptJournal(at: offset, error.description)
    }
  }

  // MARK: Records

  /// The kinds of records and entries that format 1 must tell apart to find the configurations.
  private enum Kind {
    static let append: UInt8 = 2, snapshot: UInt8 = 4
    static let command: UInt8 = 1, configuration: UInt8 = 2
  }

  /// Converts a record to the current format. `Record(decoding:)` validates the result.
  private static func addingLearners(to record: ArraySlice<UInt8>) throws(Undecodable) -> [UInt8] {
    var reader = ByteReader(record)
    let kind = try reader.byte()
    var converted = [kind]
    switch kind {
    case Kind.append:
      converted += try reader.slice(8)
      while !reader.isAtEnd { converted += try entry(from: &reader) }
    case Kind.snapshot:
      converted += try reader.slice(16)
      converted += try configuration(from: &reader)
    default: break
    }
    return converted + reader.remainder()
  }

  private static func entry(from reader: inout ByteReader) throws(Undecodable) -> [UInt8] {
    var converted = try reader.bytes(8)
    let kind = try reader.byte()
    converted.append(kind)
    switch kind {
    case Kind.command:
      let length: UInt32 = try reader.number()
      converted.append(number: length)
      converted += try reader.slice(Int(clamping: length))
    case Kind.configuration: converted += try configuration(from: &reader)
    default: break
    }
    return converted
  }

  private static func configuration(from reader: inout ByteReader) throws(Undecodable) -> [UInt8] {
    let groupCount = try reader.byte()
    var converted = [groupCount]
    converted += try reader.slice(8 * Int(groupCount))
    converted.append(number: ServerSet().bits)
    return converted
  }
}
