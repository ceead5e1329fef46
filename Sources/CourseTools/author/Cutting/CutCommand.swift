import Console
import Course

/// `lab cut`: generates the students' files from the reference solutions, or checks that they are up to date.
struct CutCommand: Equatable {
  static let name = "cut"

  var check = false
  var force = false
  var format = OutputFormat.text

  func run(in context: Context) throws -> Bool {
    let checkout = context.checkout
    let labs = Lesson.all.filter { checkout.exists($0.sourceFolder) && checkout.hasLab($0) }
      .map { LabFiles(lesson: $0, checkout: checkout) }
    guard !labs.isEmpty else {
      throw CommandError.environment("no lesson exists in both Sources/ and Labs/, so there is nothing to generate")
    }
    let report = try report(on: labs, in: checkout)
    try context.show(format, text: report.text, document: report)
    return report.isSuccess
  }

  private func report(on labs: [LabFiles], in checkout: Checkout) throws -> CutReport {
    let markerErrors = try labs.flatMap { try $0.markerErrors() }
    guard markerErrors.isEmpty else { return CutReport(isCheck: check, faults: markerErrors) }
    let differences = try labs.flatMap { try $0.differences() }
    if !check { try write(differences, to: checkout) }
    return CutReport(
      isCheck: check,
      differences: differences.map {
        CutReport.Difference(path: $0.path, message: $0.message, isWritten: !check && $0.text != nil)
      })
  }

  private func write(_ differences: [LabFiles.Difference], to checkout: Checkout) throws {
    let overwritten = differences.filter { $0.text != nil && checkout.exists($0.path) }
    if !force, !overwritten.isEmpty { try requireCommitted(overwritten.map(\.path), in: checkout) }
    for difference in differences {
      if let text = difference.text { try checkout.write(text, to: difference.path) }
    }
  }

  /// Throws if a file has uncommitted changes, which overwriting it would lose.
  private func requireCommitted(_ paths: [String], in checkout: Checkout) throws {
    let status = ["status", "--porcelain", "-z", "--untracked-files=all", "--", "Labs"]
    guard let uncommitted = try Git(of: checkout)?.fields(of: status)?.map({ $0.dropFirst(3) }) else {
      throw CommandError.failed(
        "cannot check Labs/ for uncommitted changes without git; add --force to overwrite it anyway")
    }
    guard let path = paths.first(where: { path in uncommitted.contains { $0.hasSuffix(path) } }) else { return }
    throw CommandError.failed("\(path) has uncommitted changes; commit them, or add --force to overwrite them")
  }
}

extension CutCommand {
  init(parsing rawArguments: ArraySlice<String>) throws {
    let arguments = try Arguments(rawArguments, of: Self.name, flags: ["--check", "--force"], values: ["--format"])
    try arguments.rejectOperands(after: 0)
    check = arguments.has("--check")
    force = arguments.has("--force")
    format = try arguments.format()
    if check && force { throw CommandError.usage("--check writes nothing, so it cannot be combined with --force") }
  }
}
