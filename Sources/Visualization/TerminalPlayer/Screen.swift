import ServerTable

/// The size of a terminal.
package struct Size: Hashable, Sendable {
  package var columns: Int
  package var lines: Int

  /// The size that a picture is made for. A larger terminal shows more, on a smaller one the picture is cut off.
  package static let least = Size(columns: 80, lines: 24)
}

/// The picture on a terminal's screen, and what has to be sent to replace it by another one: the lines that differ, in
/// one piece, so that nothing flickers and little is sent.
struct Screen {
  let hasColours: Bool
  private var shown: [Line] = []
  private var size = Size.least

  init(hasColours: Bool) {
    self.hasColours = hasColours
  }

  /// Forgets what is shown: another program may have written to the screen.
  mutating func forget() { shown = [] }

  /// What to send for this picture. Nothing, if it is shown already.
  mutating func update(to lines: [Line], in size: Size) -> String {
    let isNew = shown.isEmpty || size != self.size
    var text = isNew ? "\u{1B}[H\u{1B}[2J" : ""
    for (place, line) in lines.enumerated() where isNew || place >= shown.count || shown[place] != line {
      text += "\u{1B}[\(place + 1);1H" + (hasColours ? line.colouredText : line.text)
      // After a line that is full, the cursor still stands on its last character.
      if line.width < size.columns { text += "\u{1B}[K" }
    }
    if !isNew, lines.count < shown.count { text += "\u{1B}[\(lines.count + 1);1H\u{1B}[J" }
    shown = lines
    self.size = size
    return text
  }
}
