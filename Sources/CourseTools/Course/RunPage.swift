import Console
import Foundation

/// The web page that shows a recorded run.
package struct RunPage {
  /// The default path of the page, relative to the checkout.
  package static let path = ".build/lab/run.html"
  /// The lines with which a report points to the page.
  package var browserHint = PageOpener.current.announcement(of: path, opening: "View the run in a browser")
  /// The shell command that opens the page.
  package static var command: String { PageOpener.current.command(for: path) }
  package let title: String
  package var lines: String

  /// Reads a recording. Nil if the file is missing or is not a recording.
  package init?(title: String, recordedIn file: URL) {
    guard let data = FileManager.default.contents(atPath: file.path) else { return nil }
    let text = String(decoding: data, as: UTF8.self).withLineFeeds
    guard text.prefix(while: { $0 != "\n" }).contains("\"is\":\"run\"") else { return nil }
    self.title = title
    // The last line may be incomplete if the process crashed.
    lines = String(text.prefix(upTo: text.lastIndex(of: "\n") ?? text.startIndex))
  }

  /// Writes the page to `file`, or to the default path.
  package func write(to file: URL? = nil, in checkout: Checkout) throws {
    try ViewerPage(title: title, content: .run(lines)).write(to: file ?? checkout.url(Self.path), in: checkout)
  }
}
