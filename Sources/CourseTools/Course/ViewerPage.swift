import Console
import Foundation

/// A self-contained web page: the scripts in the `Viewer` folder, and the data that they show.
package struct ViewerPage {
  /// What the page shows.
  package enum Content {
    /// The lines of a recording.
    case run(String)
    /// Two recordings of the same run with different implementations, as JSON: see `Viewer/page.js`.
    case comparison(String)
    /// The WebAssembly servers for an interactive page, as JSON: see `Viewer/page.js`.
    case servers(String)
  }

  /// The location of the viewer's scripts and style sheet.
  package enum Place {
    /// Inlined in the page, which then needs no other file.
    case inside
    /// In separate files that the pages of a site share: see `files`.
    case beside
  }

  package let title: String
  package let content: Content

  package init(title: String, content: Content) {
    self.title = title
    self.content = content
  }

  private static let folder = Layout.folder(of: "Viewer")
  /// The scripts in dependency order.
  private static let scripts = [
    "state.js", "run.js", "words.js", "diagram.js", "panel.js", "shiviz.js", "quiz.js", "viewer.js", "comparison.js",
    "fuel.js", "servers.js", "story.js", "playground.js", "page.js",
  ]

  /// Writes the page, replacing any existing file.
  package func write(to file: URL, in checkout: Checkout) throws {
    try Checkout(root: file.deletingLastPathComponent()).write(html(in: checkout), to: file.lastPathComponent)
  }

  /// The viewer as separate files, for pages that do not inline it.
  package static func files(in checkout: Checkout) throws -> [(name: String, text: String)] {
    [("viewer.css", try style(in: checkout)), ("viewer.js", try script(in: checkout))]
  }

  private static func style(in checkout: Checkout) throws -> String { try checkout.text(of: "\(folder)/page.css") }

  private static func script(in checkout: Checkout) throws -> String {
    try scripts.map { try checkout.text(of: "\(folder)/\($0)") }.joined(separator: "\n")
  }

  /// Renders the page with the checkout's viewer.
  package func html(in checkout: Checkout, viewer: Place = .inside) throws -> String {
    let (style, script) =
      switch viewer {
      case .inside:
        ("<style>\(try Self.style(in: checkout))</style>", "<script>\(try Self.script(in: checkout))</script>")
      case .beside: ("<link rel=\"stylesheet\" href=\"viewer.css\">", "<script src=\"viewer.js\"></script>")
      }
    let parts = [
      ("title", title.replacing("&", with: "&amp;").replacing("<", with: "&lt;")),
      ("style", style),
      ("script", script),
      // Substitute the data last, so that nothing in it is mistaken for a template placeholder.
      ("data", data),
    ]
    return parts.reduce(into: try checkout.text(of: "\(Self.folder)/page.html")) { page, part in
      page = page.replacing("{{\(part.0)}}", with: part.1)
    }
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
