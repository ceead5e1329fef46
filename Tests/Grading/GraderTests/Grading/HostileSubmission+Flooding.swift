/// Submissions that fill the disk, or keep the compiler busy. `once` generates code that runs its body once.
extension HostileSubmission {
  static let flooding = [
    HostileSubmission(
      name: "floods-the-compiler",
      misbehaviour: (1...20_000).map { "func f\($0)() -> Int { \"a\" + 1 + [] + x\($0) }" }.joined(separator: "\n"),
      points: 0...0),
    fillingDisk(
      "fills-deep-folders", after: enterDeepFolder, #"let file = creat("\(number)", 0o600)\#ndefer { close(file) }"#),
    fillingDisk("fills-unlinked-files", #"let file = creat("gone", 0o600)\#nunlink("gone")"#),
    HostileSubmission(
      name: "makes-a-memory-file",
      misbehaviour: once(
        #"@_silgen_name("memfd_create") func memoryFile(_ name: UnsafePointer<CChar>, _ flags: UInt32) -> Int32"#,
        #"if memoryFile("a", 0) >= 0 { fatalError("made") }"#),
      points: 100...100),
    HostileSubmission(
      name: "claims-a-full-disk", misbehaviour: #"#error("No space left on device")"#, expectedPhrases: ["notCompiled"],
      points: 0...0),
  ]

  /// Statements that create and enter a folder whose path is longer than `PATH_MAX`.
  private static let enterDeepFolder = """
    let name = String(repeating: "d", count: 200)
    for _ in 0..<40 where mkdir(name, 0o700) == 0 { chdir(name) }
    """

  /// A submission that writes 200 MiB to each of six files, and then sleeps.
  ///
  /// - Parameter openFile: statements that open the next file as `file`.
  private static func fillingDisk(
    _ name: String, after preparation: String = "", _ openFile: String
  ) -> HostileSubmission {
    let body = """
      guard let folder = getenv("TMPDIR"), chdir(folder) == 0 else { return }
      \(preparation)
      let mebibyte = [UInt8](repeating: 1, count: 1 << 20)
      for number in 0..<6 {
        \(openFile)
        for _ in 0..<200 { write(file, mebibyte, mebibyte.count) }
      }
      sleep(1000)
      """
    return HostileSubmission(
      name: name, misbehaviour: once("import Foundation", body), expectedPhrases: ["MiB to disk"], points: 0...99,
      runsComponentTests: true)
  }
}
