import ServerTable

/// The size of a terminal.
package struct Size: Hashable, Sendable {
  package var columns: Int
  package var lines: Int

  /// The size that frames are designed for. A larger terminal shows more, and a smaller one crops the frame.
  package static let standard = Size(columns: 80, lines: 24)
}

/// Tracks the contents of the screen so that a redraw sends only the changed lines, in one write, without flicker.
struct Screen {
  let hasColours: Bool
  private var shown: [Line] = []
  private var size = Size.standard

  init(hasColours: Bool) {
    self.hasColours = hasColours
  }

  /// Forces a full redraw, because another program may have written to the screen.
  mutating func invalidate() { shown = [] }

  /// Returns the output that updates the screen to `lines`; empty if nothing changed.
  mutating func update(to lines: [Line], in size: Size) -> String {
    let isFullRedraw = shown.isEmpty || size != self.size
    var text = isFullRedraw ? "\u{1B}[H\u{1B}[2J" : ""
    for (row, line) in lines.enumerated() where isFullRedraw || row >= shown.count || shown[row] != line {
      text += "\u{1B}[\(row + 1);1H" + (hasColours ? line.colouredText : line.text)
      // After a full line the cursor is still on its last character, which erasing would remove.
      if line.width < size.columns { text += "\u{1B}[K" }
    }
    if !isFullRedraw, lines.count < shown.count { text += "\u{1B}[\(lines.count + 1);1H\u{1B}[J" }
    shown = lines
    self.size = size
    return text
  }
}
