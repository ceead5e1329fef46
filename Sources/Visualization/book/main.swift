// The book program implements `lab book`, which generates the course's website. The site works offline.
//
// `Book` reads the sources, the notes and the lab handouts. `AnnotatedFile` splits each Swift file into passages and
// pairs them with their comments. `Markdown` converts the prose to HTML, using `References` to link the names of types
// and files. `ArticleLayout` adds the navigation to each `Article`, `SearchIndex` lists what the search box can find,
// and `SiteLinks` checks the links before any file is written. The shared style sheets and scripts are in Assets.
// `ClusterPicture` draws the README's animation.
//
// Start with `pages()` in Book.swift.

import Console
import Course
import Foundation

let help = String(decoding: PackageResources.help_txt, as: UTF8.self).trimmed
Program(name: "lab", help: help).run { commandLine, terminal in
  let arguments = try Arguments(commandLine, of: "book", flags: ["--reference", "--recorded"], values: ["--picture"])
  try arguments.rejectOperands(after: 1)
  let context = try Context.current(terminal)
  if let file = arguments.text("--picture") {
    guard arguments.operands.isEmpty, !arguments.has("--reference"), !arguments.has("--recorded") else {
      throw CommandError.usage("--picture writes only the picture, so it takes no folder or other option")
    }
    let url = URL(fileURLWithPath: file)
    let picture = try ClusterPicture(in: context.checkout)
    try Folder(containing: url).write(picture.svg, to: url.lastPathComponent)
    try terminal.printLine("Wrote \(file).")
    return ExitCode(isSuccess: true)
  }
  let folder = arguments.operands.first ?? ".build/lab/book"
  terminal.printStatus("Reading the notes and the source code …")
  let book = try Book(of: context.checkout, repository: Repository(in: ProcessInfo.processInfo.environment))
  let scenarios = try ScenarioFile.all(of: context.checkout, skip: { terminal.printStatus($0) })
  for scenario in scenarios where scenario.recording == nil {
    terminal.printStatus(
      "\(scenario.path) has no up-to-date recording. Notes/reference/pages.md explains how to add one.")
  }
  if !book.scenarioCode.outdated.isEmpty {
    terminal.printStatus(
      """
      \(counted(book.scenarioCode.outdated.count, "scenario")) will not show any code, because a solution or a \
      recording has changed. To fix that, run:
        \(ScenarioFile.codeCommand)
      """)
  }
  let servers = arguments.has("--recorded") ? nil : try LiveServers(in: context.checkout, terminal: terminal)
  terminal.printStatus("Generating the pages …")
  let pages = try book.pages(with: servers) { terminal.progress("  \($0)") }
  terminal.endProgress()
  let links = SiteLinks(of: pages)
  for warning in links.warnings { terminal.printStatus(warning) }
  guard links.broken.isEmpty else { throw CommandError.failed(links.broken.joined(separator: "\n")) }
  let site = Folder(URL(fileURLWithPath: folder, isDirectory: true))
  for page in pages { try site.write(page.html, to: page.name) }
  let count = pages.count { $0.name.hasSuffix(".html") }
  try terminal.printLine("Wrote \(count) pages. Open \(folder)/index.html in a browser.")
  if arguments.has("--reference") {
    terminal.printStatus("Generating the API reference …")
    try APIReference(modules: book.modules, checkout: context.checkout, terminal: terminal).write(into: site)
    try terminal.printLine(
      """
      To view the API reference, start a web server with `python3 -m http.server -d \(folder)` and open
      http://localhost:8000/reference/documentation/vocabulary
      """)
  }
  return ExitCode(isSuccess: true)
}
