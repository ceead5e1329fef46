import Console
import Foundation
import Synchronization

/// The file that `--record` writes.
final class RecordingFile: Sendable {
  private let path: String
  private let file: FileHandle
  private let isComplete = Mutex(true)

  init(at path: String) throws {
    guard FileManager.default.createFile(atPath: path, contents: nil), let file = FileHandle(forWritingAtPath: path)
    else { throw CommandError.environment("cannot record the run: \(path) is not writable") }
    self.path = path
    self.file = file
  }

  /// Writes a line. The run continues if the write fails, for example because the disk is full.
  func write(_ line: [UInt8]) {
    do { try file.write(contentsOf: Data(line)) } catch { isComplete.withLock { $0 = false } }
  }

  /// Throws if any write failed.
  func requireComplete() throws {
    guard isComplete.withLock(\.self) else {
      throw CommandError.environment("the recording in \(path) is incomplete because a write failed")
    }
  }
}
