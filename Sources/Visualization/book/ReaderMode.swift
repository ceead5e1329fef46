import Console

/// The mode for readers who do not plan to solve the labs. `Assets/reader-mode.js` implements it.
enum ReaderMode {
  static let script: Markup = "<script src=\"reader-mode.js\"></script>"
  /// A line of a note that has warned of solutions. The links that follow it open the code in reader's mode.
  static let directive = "<!-- reader's mode -->"

  /// A button that toggles the mode, and another that stays in view while it is on. The script makes them visible.
  static let buttons: Markup = """
    <button class="button" data-reader-mode aria-pressed="false" hidden>Reader’s mode: unfold all solutions</button>
    <button class="button reader-badge" data-reader-mode hidden>Reader’s mode</button>
    """

  /// Returns an address that also selects the mode.
  static func selecting(_ address: String) -> String {
    let page = address.prefix { $0 != "#" }
    return "\(page)?reader\(address.dropFirst(page.count))"
  }
}
