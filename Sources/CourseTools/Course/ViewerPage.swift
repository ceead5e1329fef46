import Console
import Foundation

/// A self-contained web page: the scripts in the `Viewer` folder, and the data that they show.
package struct ViewerPage {
  /// What the page shows.
  package enum Content {
    /// The lines of a recording.
    case run(String)
    /// Two recordings of the same run with different implementations, as JSON: see `Viewer/comparison.js`.
    case comparison(String)
    /// Stories and live servers, as the JSON of `Playgrounds`.
    case servers(String)
  }

  /// The location of the viewer's scripts and style sheet.
  package enum AssetLocation {
    /// Inlined in the page, which then needs no other file.
    case inline
    /// In separate files that the pages of a site share: see `files`.
    case external
  }

  package let title: String
  package let content: Content
  /// The site's navigation bar, if the page is part of the site.
  private let banner: Markup

  package init(title: String, content: Content, banner: Markup = "") {
    self.banner = banner
    self.title = title
    self.content = content
  }

  private static let folder = Layout.folder(of: "Viewer")
  /// The classic scripts, which declare globals, followed by the module that starts the page.
  private static let scripts = [
    "state.js", "presentation.js", "run.js", "words.js", "diagram.js", "panel.js", "shiviz.js", "quiz.js", "viewer.js",
    "comparison.js",
    "fuel.js", "servers.js", "main.js",
  ]

  /// Writes the page, replacing any existing file.
  package func write(to file: URL, in checkout: Checkout) throws {
    try Folder(containing: file).write(html(in: checkout), to: file.lastPathComponent)
  }

  /// The viewer as separate files, for pages that do not inline it.
  package static func files(in checkout: Checkout) throws -> [(name: String, text: String)] {
    [("viewer.css", try style(in: checkout)), ("viewer.js", try script(in: checkout))]
  }

  private static func style(in checkout: Checkout) throws -> String {
    try ["page.css", "cluster/cluster.css", "scenarios/scenario.css", "challenges/challenge.css", "code/code.css"]
      .map { try checkout.text(of: "\(folder)/\($0)") }.joined(separator: "\n")
  }

  /// Joins the scripts into one, because browsers do not load modules from `file:` URLs. Each `import` line is replaced
  /// by its module the first time, and all modules share one scope.
  private static func script(in checkout: Checkout) throws -> String {
    var included: Set<String> = []
    func lines(of file: URL) throws -> [Substring] {
      guard included.insert(file.path).inserted else { return [] }
      return try checkout.text(of: String(file.path.dropFirst())).lines.flatMap { line in
        guard line.hasPrefix("import ") else { return [line.trimmingPrefix("export ")] }
        let path = line.split(separator: "\"").dropFirst().first ?? ""
        return try lines(of: file.deletingLastPathComponent().appending(path: path).standardized)
      }
    }
    return try scripts.flatMap { try lines(of: URL(filePath: "/\(folder)/\($0)")) }.joined(separator: "\n")
  }

  /// Renders the page with the checkout's viewer.
  package func html(in checkout: Checkout, viewer: AssetLocation = .inline) throws -> String {
    let (style, script) =
      switch viewer {
      case .inline:
        ("<style>\(try Self.style(in: checkout))</style>", "<script>\(try Self.script(in: checkout))</script>")
      case .external: ("<link rel=\"stylesheet\" href=\"viewer.css\">", "<script src=\"viewer.js\"></script>")
      }
    let heading: Markup = "\(title)"
    let parts = [
      "title": heading.text, "style": style, "script": script, "banner": banner.text, "data": data,
      "loading": try loadingIndicator(in: checkout),
    ]
    return try checkout.text(of: "\(Self.folder)/page.html").replacing(/\{\{(\w+)\}\}/) { parts[String($0.1)] ?? "" }
  }

  /// A progress bar, if the page is large enough to take a while to download.
  private func loadingIndicator(in checkout: Checkout) throws -> String {
    let size = data.utf8.count
    guard size > 500_000 else { return "" }
    let script = try checkout.text(of: "\(Self.folder)/loading.js")
    return """
      <label class="loading">Loading …<progress max="\(size)" value="0"></progress></label><script>\(script)</script>
      """
  }

  private var data: String {
    let (id, text) =
      switch content {
      case .run(let lines): ("run", lines)
      case .comparison(let runs): ("comparison", runs)
      case .servers(let start): ("servers", start)
      }
    return "<script type=\"application/json\" id=\"\(id)\">\(text)</script>"
  }
}

extension String {
  /// This JSON with every `<` escaped, so that it cannot end the script element in which it is embedded.
  package var escapedForScript: String {
    var pieces: [Substring] = []
    var start = startIndex
    for range in byteRanges(of: "<") {
      pieces.append(Substring(utf8[start..<range.lowerBound]))
      start = range.upperBound
    }
    return (pieces + [Substring(utf8[start...])]).joined(separator: "\\u003c")
  }
}
