import Course

/// The code that students receive for a lab, which is no evidence of copying.
struct Starter {
  private let paths: Set<String>
  private let functions: Set<Substring>
  private let functionsWithHoles: Set<Substring>
  private let hashes: Set<UInt64>

  init(of lesson: Lesson, in checkout: Checkout) throws {
    // The instructor may have solved the lab in `Labs/`, so the starter is cut from the solution if there is one.
    let generated = try LabFiles(lesson: lesson, checkout: checkout).starterFiles()
    let files = generated.isEmpty ? try checkout.sources(in: lesson.labFolder) : generated
    let bodies = files.map(\.text).flatMap(FunctionBody.all)
    paths = Set(files.map(\.path))
    functions = Set(bodies.map(\.name))
    functionsWithHoles = Set(bodies.filter(\.hasHole).map(\.name))
    hashes = Fingerprint(of: try bodies + checkout.emptyServer(of: lesson).values.flatMap(FunctionBody.all)).hashes
  }

  /// The hashes of what a student wrote: the holes, the new functions that they call, and new files. Other functions
  /// are skipped even if they differ from the starter, because the student may have received an earlier release.
  func studentHashes(in files: [String: String]) -> Set<UInt64> {
    let added = files.filter { !paths.contains($0.key) }.values.flatMap(FunctionBody.all)
    let edited = files.filter { paths.contains($0.key) }.values.flatMap(FunctionBody.all)
    let holes = edited.filter { functionsWithHoles.contains($0.name) }
    let helpers = Set(holes.flatMap(\.tokens).map { $0.text.drop { $0 == "." } }).subtracting(functions)
    return Fingerprint(of: added + holes + edited.filter { helpers.contains($0.name) }).hashes.subtracting(hashes)
  }
}
