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
    /// Whether the student saw marks by a rubric. Nil before version 5.
    var hasRubric: Bool?
    /// What the receipt showed for each lesson, and the rubric and the compiler behind it. Nil before version 6.
    var results: [ShownResult]?
    var rubric: Rubric?
    var swift: CompilerVersion?

    static let course = "RaftLabs"
    static let file = "submission.json"
  }

  let manifest: Manifest
  /// The files with their paths in the checkout.
  private(set) var files: [(path: String, bytes: [UInt8])] = []
  /// The other files that the student has added to the labs' folders.
  private(set) var omitted: [String] = []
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
    for lab in earlierLabs {
      let paths = checkout.files(in: lab.labFolder, endingIn: ".swift").map { "\(lab.labFolder)/\($0)" }
      files += try paths.map { ($0, try checkout.bytes(of: $0)) }
    }
    for lesson in lessons {
      let questions = WrittenQuestions(of: lesson, in: checkout)
      for path in checkout.files(below: lesson.labFolder) where path != lesson.handout && !path.contains("/.") {
        guard path.hasSuffix(".swift") || path.lowercased() == lesson.answers.lowercased() else {
          omitted.append(path)
          continue
        }
        let bytes = try checkout.bytes(of: path)
        if path.hasSuffix(".swift") || questions.areAnswered(in: String(decoding: bytes, as: UTF8.self)) {
          files.append((path, bytes))
        }
      }
      let answers = files.filter { $0.path.lowercased() == lesson.answers.lowercased() }
      let texts = answers.compactMap { try? DecodedText($0.bytes, penalty: \.garbledWordCount).text }
      unanswered[lesson] = questions.unanswered(in: texts.joined(separator: "\n"))
      if let server = servers[lesson] { Self.substitute(server, for: lesson, in: &files) }
    }
    let version = try Git(of: checkout)?
      .output(of: ["log", "-1", "--format=%H", "--", "Package.swift", "Sources", "Tests"])?.trimmed
    let rubric = try checkout.settings(for: lessons).rubric
    manifest = Manifest(
      version: version.flatMap { $0.isEmpty ? nil : $0 }, lessons: lessons.map(\.number), files: files.map(\.path),
      hasRubric: rubric != nil, results: results, rubric: rubric?.restricted(to: lessons), swift: swift)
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
