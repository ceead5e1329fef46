import Bytes
import Vocabulary

// This file keeps old journals readable. It has no holes, and you don't need to read it to complete the lab.

/// A journal in format 1, as written by the first release of the course.
///
/// Format 1 has the same frames and records as the current format, except that configurations have no learners.
/// `Notes/reference/journal-format.md` describes both formats and the upgrade.
struct Format1Journal {
  private static let signature = Array("RaftLab1".utf8)

  private let scan: Scan

  /// Returns nil unless the file begins with the format 1 signature.
  init?(_ bytes: [UInt8]) {
    guard bytes.starts(with: Self.signature) else { return nil }
    scan = Scan(bytes)
  }

  /// Converts a format 1 file, and returns the new contents with the effects that replace the file on disk. Any other
  /// file is returned unchanged.
  static func upgrading<Server: ReplicatedLog>(
    _ file: [UInt8]?, for _: Server.Type, settings: Settings
  ) throws(BootFailure) -> (file: [UInt8]?, effects: [Effect]) {
    guard let old = file.flatMap({ Format1Journal($0) }) else { return (file, []) }
    let state: PersistentState
    do throws(CorruptJournal) {
      state = try old.state()
    } catch {
      throw BootFailure(error.description)
    }
    let records = SavedState.allRecords(of: try Server.upgradeFormat1(state, settings: settings))
    var journal = Journal()
    guard case .bytes(let bytes, _, _)? = journal.append(records) else { return (file, []) }
    return (bytes, journal.replace(with: records))
  }

  /// Recovers the state, ignoring a torn tail, by converting the frames to the current format for `Recovery`.
  func state() throws(CorruptJournal) -> PersistentState {
    var copy = Journal.signature
    // A damaged frame is reported at its offset in the original file.
    var originalOffsets: [Int: Int] = [:]
    var offset = Self.signature.count
    while let record = try scan.frame(at: offset) {
      originalOffsets[copy.count] = offset
      copy += try Self.frame(converting: record, from: offset, to: copy.count)
      offset += Journal.headerLength + record.count + Journal.checksumLength
    }
    do throws(CorruptJournal) {
      return try Recovery(of: copy).state
    } catch {
      throw CorruptJournal(at: originalOffsets[error.offset] ?? 0, error.reason)
    }
  }

  private static func frame(
    converting record: ArraySlice<UInt8>, from offset: Int, to newOffset: Int
  ) throws(CorruptJournal) -> [UInt8] {
    let converted: [UInt8]
    do throws(Undecodable) {
      converted = try addingLearners(to: record)
    } catch {
      throw CorruptJournal(at: offset, error.description)
    }
    var frame: [UInt8] = []
    frame.append(number: UInt32(converted.count))
    frame.append(number: Journal.headerChecksum(ofLength: UInt32(converted.count), at: newOffset))
    frame += converted
    frame.append(number: Journal.checksum(of: converted[...], at: newOffset))
    return frame
  }

  // MARK: Records

  /// The record and entry kinds needed to locate configurations during conversion.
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
