import Console
import Course
import Foundation

/// Checks a submission's object files before they are linked.
///
/// On Linux, a section of each object file lists the libraries that it needs, and `swiftc` passes that text to the
/// linker as options. Code can write to any section (`@section`, SE-0492), and a linker option could overwrite any of
/// the instructor's files.
struct LinkerCheck {
  let objectFiles: [URL]

  /// Returns an error to report like a compiler error, or nil if the files are safe to link.
  func diagnostic() throws -> String? {
    #if os(Linux)
      let files = objectFiles.map(\.path)
      guard !files.isEmpty else {
        throw CommandError.environment("cannot find the submission's object files")
      }
      let extract = try Toolchain.find().program("swift-autolink-extract")
      let output = FileManager.default.temporaryDirectory.appending(path: "linker-options-\(UUID().uuidString).txt")
      defer { try? FileManager.default.removeItem(at: output) }
      // Process the files in batches, because the length of a command line is limited.
      for start in stride(from: 0, to: files.count, by: 500) {
        let batch = Array(files[start..<min(start + 500, files.count)])
        let exitStatus = try ChildProcess(program: extract, arguments: batch, output: .stdoutFile(output)).run()
        guard exitStatus == .exited(0) else {
          throw CommandError.environment("\(extract.lastPathComponent) failed: \(exitStatus)")
        }
        let options = String(decoding: try Data(contentsOf: output), as: UTF8.self).lines
        let libraryOption = /-l[A-Za-z0-9_.+-]+/
        if let forbidden = options.first(where: { !$0.isEmpty && $0.wholeMatch(of: libraryOption) == nil }) {
          return "error: the code passes linker options other than library names: \(shortList([String(forbidden)]))"
        }
      }
    #endif
    return nil
  }
}
