import Persistence
import Vocabulary

/// The host's access to lesson 3's journal format, which backups and the shared journal need.
///
/// A lab 3 in open form has its own format and none of the components. `DataFolder` refuses those features for it.
struct CourseJournal {
  static let file = "journal"
  /// The name of a journal that is being written from a copy of the server.
  static let preparedFile = "journal.prepared"

  #if OPEN_LESSON_3
    private static let unavailableError = DiskFailure("this program was built without the course's journal format")

    var length: Int { 0 }
    static func state(in bytes: [UInt8]) throws(DiskFailure) -> PersistentState { throw unavailableError }
    static func write(of state: PersistentState) throws(DiskFailure) -> DiskWrite? { throw unavailableError }
    mutating func append(_ entries: [Entry], after index: Index) throws(DiskFailure) -> DiskWrite? {
      throw Self.unavailableError
    }
  #else
    private var journal = Journal()

    /// The length of the file in bytes.
    var length: Int { journal.length }

    /// Recovers the state in a journal file.
    static func state(in bytes: [UInt8]) throws(DiskFailure) -> PersistentState {
      do {
        return try Format1Journal(bytes)?.state() ?? Recovery(of: bytes).state
      } catch {
        throw DiskFailure("\(error)")
      }
    }

    /// Returns the write that creates a journal with this state.
    static func write(of state: PersistentState) throws(DiskFailure) -> DiskWrite? {
      var journal = Journal()
      // A record has less than 4 GiB, and the log may be longer.
      let records = SavedState.allRecords(of: state).flatMap { record -> [Record] in
        guard case .append(let entries, let index) = record else { return [record] }
        return entries.enumerated().map { .append([$1], after: index.advanced(by: $0)) }
      }
      return journal.append(records)
    }

    /// Returns the write that appends entries.
    mutating func append(_ entries: [Entry], after index: Index) throws(DiskFailure) -> DiskWrite? {
      journal.append([.append(entries[...], after: index)])
    }
  #endif
}
