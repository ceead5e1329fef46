import Console
import Course
import Foundation

// `lab book`: writes the reading room, a site that needs no network.

let help = String(decoding: PackageResources.help_txt, as: UTF8.self).trimmed
Program(name: "lab", help: help).run { words, terminal in
  let arguments = try Arguments(words, of: "book", flags: ["--reference"])
  try arguments.refuseOperands(after: 1)
  let context = try Context.current(terminal)
  let folder = arguments.operands.first ?? ".build/lab/book"
  let book = try Book(of: context.checkout)
  let pages = try book.pages()
  let broken = SiteLinks(of: pages).broken
  guard broken.isEmpty else { throw CommandError.failed(broken.joined(separator: "\n")) }
  let site = Checkout(root: URL(fileURLWithPath: folder, isDirectory: true))
  for page in pages { try site.write(page.html, to: page.name) }
  let count = pages.count { $0.name.hasSuffix(".html") }
  try terminal.say("\(count) pages. Open the first in a browser: \(folder)/index.html")
  if arguments.has("--reference") {
    terminal.note("Making the API reference …")
    try APIReference(modules: book.modules, checkout: context.checkout, terminal: terminal).write(into: site)
    try terminal.say(
      """
      The API reference needs a web server, such as `python3 -m http.server -d \(folder)`. Then it is at
      http://localhost:8000/reference/documentation/vocabulary
      """)
  }
  return ExitCode(isGood: true)
}
