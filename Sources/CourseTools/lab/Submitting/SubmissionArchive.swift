import Console
import Course
import Foundation

/// The zip archive that a student submits. The same files, results and compiler produce the same bytes.
struct SubmissionArchive {
  /// The archive's metadata, which is stored as its first file.
  struct Manifest: Codable, Equatable {
    var course = Self.course
    var courseVersion = CourseVersion.current
    /// The last commit that changed the package manifest, sources or tests; nil without git history.
    let version: String?
    let lessons: [Int]
    let files: [String]
    /// What the receipt showed for each lesson, and the rubric and the compiler behind it. Nil before version 6.
    var results: [ShownResult]?
    var rubric: Rubric?
    var swift: CompilerVersion?

    static let course = "RaftLabs"
    static let file = "submission.json"
  }

  let manifest: Manifest
  /// The files with their paths in the checkout.
  let files: [(path: String, bytes: [UInt8])]
  /// The other files that the student has added to the labs' folders.
  private(set) var omitted: [String] = []
  /// The answers files that are not Unicode.
  private(set) var unreadable: [String] = []
  /// The numbers of each lesson's written questions that the archive has no answer to.
  private(set) var unanswered: [Lesson: [Int]] = [:]

  /// Collects the lessons' files.
  ///
  /// - Parameters:
  ///   - servers: the servers that replace the student's code in their labs.
  ///   - earlierLabs: other labs whose code the lessons may need in order to compile.
  init(
    of lessons: [Lesson], servers: [Lesson: PortedServer] = [:], earlierLabs: [Lesson] = [],
    results: [ShownResult] = [], swift: CompilerVersion? = nil, in checkout: Checkout
  ) throws {
    var files: [(path: String, bytes: [UInt8])] = []
    for lab in earlierLabs + lessons {
      let sources = checkout.swiftFiles(in: lab.labFolder).map { "\(lab.labFolder)/\($0)" }
      files += try sources.map { ($0, try checkout.bytes(of: $0)) }
      guard lessons.contains(lab) else { continue }
      let questions = WrittenQuestions(of: lab, in: checkout)
      unanswered[lab] = questions.unanswered(in: "")
      for path in checkout.files(below: lab.labFolder) where path != lab.handout && !path.contains("/.") {
        guard path.lowercased() == lab.answers.lowercased() else {
          if !sources.contains(path) { omitted.append(path) }
          continue
        }
        let unicode = try? String(reading: checkout.url(path))
        let text = try unicode ?? String(decoding: checkout.bytes(of: path), as: UTF8.self)
        guard questions.areAnswered(in: text) else { continue }
        if unicode == nil { unreadable.append(path) }
        files.append((path, Array(text.utf8)))
        unanswered[lab] = questions.unanswered(in: text)
      }
      if let server = servers[lab] { Self.substitute(server, for: lab, in: &files) }
    }
    self.files = files
    let version = try Git(of: checkout)?
      .output(of: ["log", "-1", "--format=%H", "--", "Package.swift", "Sources", "Tests"])?.trimmed
    let rubric = try checkout.settings(for: lessons).rubric
    manifest = Manifest(
      version: version.flatMap { $0.isEmpty ? nil : $0 }, lessons: lessons.map(\.number), files: files.map(\.path),
      results: results, rubric: rubric.restricted(to: lessons), swift: swift)
  }

  private static func substitute(
    _ server: PortedServer, for lesson: Lesson, in files: inout [(path: String, bytes: [UInt8])]
  ) {
    let shared = lesson.sharedFiles.map { "\(lesson.labFolder)/\($0)" }
    files.removeAll {
      $0.path.hasPrefix(lesson.labFolder + "/") && $0.path.hasSuffix(".swift") && !shared.contains($0.path)
    }
    files += server.files.sorted { $0.key < $1.key }.map { ("\(lesson.openFolder)/\($0)", Array($1.utf8)) }
  }

  /// The archive's bytes.
  func zip() throws -> [UInt8] {
    var zip = ZipWriter()
    try zip.add(Manifest.file, Array((try manifest.json() + "\n").utf8))
    for file in files { try zip.add(file.path, file.bytes) }
    return zip.archive
  }

  /// Whether a file is a submission archive, which starts with a RaftLabs manifest.
  static func isSubmission(_ bytes: [UInt8]) -> Bool {
    let beginning = String(decoding: bytes.prefix(200), as: UTF8.self)
    return beginning.hasPrefix("PK\u{3}\u{4}") && beginning.contains(Manifest.file + "{")
      && beginning.contains("\"course\" : \"\(Manifest.course)\"")
  }

  /// Writes the archive. An existing file is overwritten only if it is an earlier submission, or if `force` is set.
  func write(to file: URL, force: Bool) throws {
    var isFolder = ObjCBool(false)
    let exists = FileManager.default.fileExists(atPath: file.path, isDirectory: &isFolder)
    if isFolder.boolValue {
      throw CommandError.usage(
        "\(file.relativePath) is a folder; --output needs a file name, such as \(file.relativePath)/mine.zip")
    }
    if exists, !force, !Self.isSubmission((try? Array(Data(contentsOf: file))) ?? []) {
      throw CommandError.failed(
        "\(file.relativePath) already exists and is not a submission; choose another name, or add --force")
    }
    let bytes = try zip()
    do {
      try Data(bytes).write(to: file, options: .atomic)
    } catch {
      throw CommandError.environment("cannot write \(file.relativePath): \(error.localizedDescription)")
    }
  }
}
