import Course
import Foundation

extension RunPage {
  /// The page for the reported failure. If that test has no simulated run, the page shows another failing test. Nil if
  /// no failure has a recording. `reportedTest` replaces the grade's own reported failure.
  ///
  /// - Parameter offersCode: whether `lab replay` can add the student's code to the page.
  init?(of grade: Grade, reportedTest: TestResult? = nil, offersCode: Bool = false) throws {
    guard let reportedTest = reportedTest ?? grade.reportedTest else { return nil }
    // If the reported failure is caused by an open hole, other failures are not informative.
    let failing =
      [reportedTest] + (reportedTest.hasConclusiveFailure ? grade.failing.filter(\.hasConclusiveFailure) : [])
    guard let result = failing.first(where: { $0.shownFailure?.recording != nil }),
      let recording = result.shownFailure?.recording
    else { return nil }
    self.init(
      title: Self.title(for: result, in: grade.lesson),
      recordedIn: URL(fileURLWithPath: recording))
    if offersCode, let run = result.shownFailure?.run {
      try offerCode(
        with: run.replayCommand(lesson: grade.lesson.number, test: result.test, sourceOption: grade.source.option))
    }
    if result.test != reportedTest.test {
      let opening = "\(result.test) also fails. View its run in a browser"
      browserHint = PageOpener.current.announcement(of: Self.path, opening: opening)
    }
  }

  /// The title of a test's page. The search for harm may have left the scenario that the test's own title describes.
  static func title(for result: TestResult, in lesson: Lesson) -> String {
    "Lesson \(lesson.number), \(result.test): \(result.showsHarm ? "A run that does harm" : result.shownTitle)"
  }

  /// Writes a page that shows this run next to the reference solution's.
  func write(alongside other: RunPage?, in checkout: Checkout) throws {
    let runs = [
      Side(title: "Your servers", lines: lines), Side(title: "Reference solution", lines: other?.lines ?? ""),
    ]
    let text = try runs.json().escapedForScript
    try ViewerPage(title: title, content: .comparison(text)).write(to: checkout.url(Self.path), in: checkout)
  }

  private struct Side: Encodable {
    let title: String
    let lines: String
  }
}
