import Foundation
import Testing

/// The site's servers take minutes to build, so RAFTLABS_SITE has to name a site that `lab book` has generated.
enum GeneratedSite {
  static let folder = ProcessInfo.processInfo.environment["RAFTLABS_SITE"].map { URL(filePath: $0) }

  /// Opens the site's playground, and expects the steps to pass.
  static func run(_ steps: String, link: String = "", options: [String] = []) throws {
    let folder = try #require(folder)
    let page = FileManager.default.temporaryDirectory.appending(path: "playground-\(UUID().uuidString).html")
    defer { try? FileManager.default.removeItem(at: page) }
    // The browser opens a copy of the page, so the page's scripts need their full addresses.
    try String(contentsOf: folder.appending(path: "playground.html"), encoding: .utf8)
      .replacing(/(src|href)="(?=[\w-]+\.(js|css)")/) { "\($0.1)=\"file://\(folder.path)/" }
      .write(to: page, atomically: true, encoding: .utf8)
    let outcome = try #require(Browser.installed).run(steps, in: page, link: link, options: options)
    #expect(outcome == "passed")
  }
}
