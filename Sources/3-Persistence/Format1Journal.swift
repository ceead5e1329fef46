import Bytes
import Format1
import Vocabulary

/// Upgrades a journal from the first release of the course. It has no holes, and is not part of the lesson.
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
      converted = try Format1Record.converting(record)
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
}
