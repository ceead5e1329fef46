import Console

/// Renders a diff, in which removed lines begin with `-` and added lines with `+`.
struct DiffMarkup {
  let lines: [String]

  var markup: Markup {
    let rows = lines.map { line -> Markup in
      switch line.first {
      case "-": "<del>\(line)</del>"
      case "+": "<ins>\(line)</ins>"
      default: "<span>\(line)</span>"
      }
    }
    return "<pre class=\"difference\">\(rows.joined())</pre>"
  }
}
