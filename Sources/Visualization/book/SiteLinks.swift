/// Checks the links between the pages of a site.
struct SiteLinks {
  /// A description of each broken link.
  let broken: [String]

  init(of pages: [SitePage]) {
    let names = Set(pages.map(\.name))
    // The data of a viewer page is not markup, and can have megabytes.
    let pages = pages.map { page in
      let data = page.html.firstRange(of: "<script type=\"application/json\"")
      return SitePage(name: page.name, html: String(page.html[..<(data?.lowerBound ?? page.html.endIndex)]))
    }
    let places = Set(
      pages.flatMap { page in page.html.matches(of: /\sid="([^"]+)"/).map { "\(page.name)#\($0.1)" } })
    broken = pages.flatMap { page in
      // Scripts build their links at run time.
      page.name.hasSuffix(".js")
        ? []
        : page.html.matches(of: /\s(?:href|src)="([^"]+)"/).compactMap { match in
          let address = match.1.hasPrefix("#") ? page.name + match.1 : String(match.1)
          let isHere = names.contains(address) || places.contains(address) || address.hasPrefix("http")
          return isHere ? nil : "\(page.name) links to \(address), which is not in the site"
        }
    }
  }
}
