import Console

/// Checks the links between the pages of a site.
struct SiteLinks {
  /// A description of each broken link.
  let broken: [String]
  /// The links and quotations in the notes that do not match the checkout. Their pages are usable all the same.
  let warnings: [String]

  init(of pages: [SitePage]) {
    let names = Set(pages.map(\.name))
    // The data of a viewer page is not markup, and can have megabytes.
    let pages = pages.map { page in
      let data = page.html.byteRanges(of: "<script type=\"application/json\"").first
      return SitePage(name: page.name, html: String(page.html[..<(data?.lowerBound ?? page.html.endIndex)]))
    }
    warnings = pages.flatMap { $0.values(of: "data-warning") }.map { $0[...].unescaped }
    let anchors = Set(
      pages.flatMap { page in page.values(of: "id").map { "\(page.name)#\($0)" } })
    broken = pages.flatMap { page in
      // Scripts build their links at run time.
      page.name.hasSuffix(".js")
        ? []
        : ["href", "src"].flatMap(page.values).compactMap { link in
          // A fragment such as `#lesson=2` is a parameter of the viewer, not an anchor.
          let link = link.replacing("?reader", with: "")
          let target = link.contains("=") ? String(link.prefix { $0 != "#" }) : link
          let address = target.hasPrefix("#") ? page.name + target : target
          let isValid =
            names.contains(address) || anchors.contains(address)
            || ["http", "mailto:"].contains(where: address.hasPrefix)
          return isValid ? nil : "\(page.name) links to \(address), which is not in the site"
        }
    }
  }
}

extension SitePage {
  /// The values that an attribute has anywhere in the page.
  fileprivate func values(of attribute: String) -> [String] {
    html.byteRanges(of: attribute + "=\"").filter { html[..<$0.lowerBound].last?.isWhitespace == true }
      .map { String(html[$0.upperBound...].prefix { $0 != "\"" }) }.filter { !$0.isEmpty }
  }
}
