import Course
import Foundation

extension RunPage {
  /// The page of the failure that a report shows. If that is about no run, it is of another test that fails; nil if no
  /// failure is about a run.
  init?(of grade: Grade) {
    guard let focus = grade.focus else { return nil }
    // While a hole is open, what happens in other tests says nothing.
    let failing = [focus] + (focus.isJudged ? grade.failing.filter(\.isJudged) : [])
    guard let result = failing.first(where: { $0.shownFailure?.recording != nil }),
      let recording = result.shownFailure?.recording
    else { return nil }
    self.init(
      title: "Lesson \(grade.lesson.number), \(result.test): \(result.title)",
      recordedIn: URL(fileURLWithPath: recording))
    if result.test != focus.test {
      invitation = "\(result.test) fails in a run; see it in a browser: \(Self.path)"
    }
  }

  /// Writes a page with this run and the solution's beside it.
  func write(besides other: RunPage?, in checkout: Checkout) throws {
    let runs = [Side(title: "Your servers", lines: lines), Side(title: "The solution", lines: other?.lines ?? "")]
    // As in a recording, no `<` may stand in the page.
    let text = try runs.json().replacing("<", with: "\\u003c")
    try ViewerPage(title: title, content: .comparison(text)).write(to: checkout.url(Self.path), in: checkout)
  }

  private struct Side: Encodable {
    let title: String
    let lines: String
  }
}
