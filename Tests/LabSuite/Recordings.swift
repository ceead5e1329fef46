import Checkers
import Foundation
import Simulator
import SuiteProtocol

/// Runs that are recorded, for a page that shows them.
extension Recording {
  /// The recording of a run in a file, which has every line as soon as it happens: the code under test may end the
  /// process. Nil if the file cannot be written.
  init?(of run: Run, to path: String) {
    _ = FileManager.default.createFile(atPath: path, contents: nil)
    guard let file = FileHandle(forWritingAtPath: path) else { return nil }
    self.init(servers: run.servers) { line in file.write(Data(line)) }
  }
}
