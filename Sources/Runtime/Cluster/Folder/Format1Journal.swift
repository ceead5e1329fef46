import Bytes
import Format1
import Persistence
import Vocabulary

extension ReplicatedLog {
  /// Starts a server like `boot`, but first converts its journal if that has format 1, which the lessons do not read.
  ///
  /// The first of the returned effects then replace the file. A crash leaves the old journal or the complete new one.
  ///
  /// - Throws: `BootFailure` as `boot` does, and if the journal cannot be converted. The disk must then stay unchanged.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, upgrading disk: DiskImage
  ) throws(BootFailure) -> (Self, [Effect]) {
    var disk = disk
    var rewrite: [Effect] = []
    #if !OPEN_LESSON_3
      if let old = disk.files[Journal.file].flatMap(Format1Journal.init) {
        let records = SavedState.allRecords(of: try upgradeFormat1(old.state(), settings: settings))
        var journal = Journal()
        guard case .bytes(let bytes, _, _)? = journal.append(records) else {
          throw BootFailure("the converted journal cannot be encoded")
        }
        disk.files[Journal.file] = bytes
        rewrite = journal.replace(with: records)
      }
    #endif
    let (server, effects) = try boot(id, in: configuration, settings: settings, from: disk)
    return (server, rewrite + effects)
  }
}

// A lab 3 in open form has none of the components, and a format of its own.
#if !OPEN_LESSON_3
  /// A journal file in format 1, which has the frames of the current format, but other records.
  struct Format1Journal {
    private static let signature = Array("RaftLab1".utf8)
    private static let checksumLength = 4

    private let scan: Scan

    /// Returns nil unless the file begins with the format 1 signature.
    init?(_ bytes: [UInt8]) {
      guard bytes.starts(with: Self.signature) else { return nil }
      scan = Scan(bytes)
    }

    /// Recovers the state, ignoring a torn tail.
    func state() throws(BootFailure) -> PersistentState {
      var state = PersistentState()
      var offset = Self.signature.count
      while let payload = try frame(at: offset) {
        do throws(Undecodable) {
          try state.replay(Record(decoding: Format1Record.converting(payload)[...]))
        } catch {
          throw BootFailure(
            """
            The file "\(Journal.file)" is damaged at byte \(offset): \(error). Restore it from a fully up-to-date copy, \
            or replace the server with one that has a new ID.
            """)
        }
        offset = payload.endIndex + Self.checksumLength
      }
      return state
    }

    private func frame(at offset: Int) throws(BootFailure) -> ArraySlice<UInt8>? {
      do throws(CorruptJournal) { return try scan.frame(at: offset) } catch { throw BootFailure(error.description) }
    }
  }
#endif
