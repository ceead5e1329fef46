import Checkers
import Persistence
import Simulator
import Vocabulary

extension MemoryDisk {
  /// Performs a write or a sync. Any other effect fails the test.
  mutating func perform(_ effect: Effect) throws {
    switch effect {
    case .write(let write): try perform(write)
    case .sync: try sync()
    default: throw Violation(.convention(.persistBeforeReply), "Expected only writes and syncs, but got \(effect).")
    }
  }

  /// Recovers the state from the journal on this disk.
  func recovered() throws -> PersistentState {
    do {
      return try Recovery(of: files()[Journal.file]).state
    } catch {
      throw Violation(
        .progress(.recovery),
        "Expected to read back the journal that was just written, but got an error: \(cause(of: error))")
    }
  }
}
