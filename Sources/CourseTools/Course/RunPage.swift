import Console
import Foundation

/// The page of a run that a suite recorded.
package struct RunPage {
  /// Where the page of the last run is, in the checkout.
  package static let path = ".build/lab/run.html"
  /// What a report says of it.
  package var invitation = "See the run in a browser: \(path)"
  package let title: String
  package let lines: String

  /// The page of a run that was recorded in a file. Nil if there is no such file, or if it is no recording.
  package init?(title: String, recordedIn file: URL) {
    guard let data = FileManager.default.contents(atPath: file.path) else { return nil }
    let text = String(decoding: data, as: UTF8.self).withLineFeeds
    guard text.prefix(while: { $0 != "\n" }).contains("\"is\":\"run\"") else { return nil }
    self.title = title
    // The process may have ended while it recorded the last line.
    lines = String(text.prefix(upTo: text.lastIndex(of: "\n") ?? text.startIndex))
  }

  /// Writes the page: there, or where the page of the last run is.
  package func write(to file: URL? = nil, in checkout: Checkout) throws {
    try ViewerPage(title: title, content: .run(lines)).write(to: file ?? checkout.url(Self.path), in: checkout)
  }
}
