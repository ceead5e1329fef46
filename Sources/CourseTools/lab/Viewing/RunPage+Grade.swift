import Course
import Foundation

extension RunPage {
  /// The page for the reported failure. If that test has no simulated run, the page shows another failing test. Nil if
  /// no failure has a recording. `reportedTest` replaces the grade's own reported failure.
  init?(of grade: Grade, reportedTest: TestResult? = nil) {
    guard let reportedTest = reportedTest ?? grade.reportedTest else { return nil }
    // If the reported failure is caused by an open hole, other failures are not informative.
    let failing =
      [reportedTest] + (reportedTest.hasConclusiveFailure ? grade.failing.filter(\.hasConclusiveFailure) : [])
    guard let result = failing.first(where: { $0.shownFailure?.recording != nil }),
      let recording = result.shownFailure?.recording
    else { return nil }
    self.init(
      title: "Lesson \(grade.lesson.number), \(result.test): \(result.shownTitle)",
      recordedIn: URL(fileURLWithPath: recording))
    if result.test != reportedTest.test {
      let opening = "\(result.test) also fails. View its run in a browser"
      browserHint = PageOpener.current.announcement(of: Self.path, opening: opening)
    }
  }

  /// Writes a page that shows this run next to the reference solution's.
  func write(alongside other: RunPage?, in checkout: Checkout) throws {
    let runs = [
      Side(title: "Your servers", lines: lines), Side(title: "Reference solution", lines: other?.lines ?? ""),
    ]
    // Escape `<`, as recordings do, because the JSON is embedded in a script element.
    let text = try runs.json().replacing("<", with: "\\u003c")
    try ViewerPage(title: title, content: .comparison(text)).write(to: checkout.url(Self.path), in: checkout)
  }

  private struct Side: Encodable {
    let title: String
    let lines: String
  }
}
