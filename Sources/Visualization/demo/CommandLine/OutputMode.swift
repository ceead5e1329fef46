import Console

/// The demo's output mode.
enum OutputMode: Equatable {
  /// Lines of text.
  case plain
  /// One JSON document per line.
  case json
  /// A full-screen terminal display.
  case fullScreen(hasColours: Bool)

  /// Whether the demo reads keys.
  var hasKeyboard: Bool { if case .fullScreen = self { true } else { false } }

  /// Selects the mode. The full-screen display requires an interactive terminal with cursor addressing.
  init(_ options: Options, environment: [String: String], isTerminal: Bool) {
    guard options.format == .text else {
      self = .json
      return
    }
    guard isTerminal, !options.isPlain, environment["TERM"] != "dumb" else {
      self = .plain
      return
    }
    self = .fullScreen(hasColours: environment["NO_COLOR", default: ""].isEmpty)
  }
}
