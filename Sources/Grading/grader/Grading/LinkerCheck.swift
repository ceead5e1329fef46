import Console
import Course
import Foundation

/// Checks the compiled files of a submission before anything is linked with them.
///
/// On Linux a section of each object file names the libraries that it needs, and `swiftc` passes the text on to the
/// linker as options. Code can write into any section (`@section`, SE-0492), and with an option the linker overwrites
/// any file of the instructor.
///
///     grader check-objects FOLDER …
struct LinkerCheck {
  static let name = "check-objects"

  let objectFiles: [URL]

  /// The error to report as the compiler's; nil if the files may be linked.
  func refusal() throws -> String? {
    #if os(Linux)
      let files = objectFiles.map(\.path)
      guard !files.isEmpty else {
        throw CommandError.environment("the compiled files of the submission cannot be found")
      }
      let extract = try Toolchain.find().program("swift-autolink-extract")
      let output = FileManager.default.temporaryDirectory.appending(path: "linker-options-\(UUID().uuidString).txt")
      defer { try? FileManager.default.removeItem(at: output) }
      // A command line has room for some thousand paths.
      for start in stride(from: 0, to: files.count, by: 500) {
        let some = Array(files[start..<min(start + 500, files.count)])
        let ending = try Child(program: extract, arguments: some, output: .result(output)).run()
        guard ending == .exited(0) else {
          throw CommandError.environment("\(extract.lastPathComponent) fails: \(ending)")
        }
        let options = String(decoding: try Data(contentsOf: output), as: UTF8.self).lines
        let isLibrary = /-l[A-Za-z0-9_.+-]+/
        if let strange = options.first(where: { !$0.isEmpty && $0.wholeMatch(of: isLibrary) == nil }) {
          return "error: the code tells the linker more than the names of libraries: \(shortList([String(strange)]))"
        }
      }
    #endif
    return nil
  }
}

extension LinkerCheck {
  /// Checks all object files below the folders that follow the command's name.
  init(parsing words: [String]) {
    let folders = words.dropFirst().map { Checkout(root: URL(filePath: $0)) }
    self.init(objectFiles: folders.flatMap { $0.files(in: "", endingIn: ".o").map($0.url) })
  }

  func run(on terminal: Terminal) throws -> ExitCode {
    let refusal = try refusal()
    if let refusal { terminal.note(refusal) }
    return ExitCode(isGood: refusal == nil)
  }
}
