import Checkers
import Foundation
import Simulator
import SuiteProtocol

/// Recordings for the browser viewer.
extension Recording {
  /// Creates a recording that writes each line to a file immediately, because the code under test may crash the
  /// process. Returns nil if the file cannot be written.
  init?(of run: Run, to path: String) {
    _ = FileManager.default.createFile(atPath: path, contents: nil)
    guard let file = FileHandle(forWritingAtPath: path) else { return nil }
    self.init(servers: run.servers) { line in file.write(Data(line)) }
  }
}
