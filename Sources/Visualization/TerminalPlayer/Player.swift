// The TerminalPlayer module provides the full-screen terminal interface of the demo and the interactive replay.
//
// Both conform to `Playable`, and `Player` drives them in a loop. Each iteration draws a frame through `Screen`, reads
// keys from `RawTerminal` through `KeyParser`, and advances the simulation by the amount of time that `Pace` derives
// from the real clock.
//
// Start with Playable.swift, then read `play()` below.

/// Plays a `Playable` on an interactive terminal.
package struct Player<Content: Playable> {
  /// The reason why playback ended.
  package enum StopReason: Equatable {
    /// Playback finished, or the user quit.
    case finished
    /// The terminal was closed.
    case closed
    /// A signal is terminating the process.
    case signal(Int32)
  }

  package private(set) var content: Content
  package private(set) var pace: Pace
  private var parser = KeyParser()
  private var screen: Screen
  private var hasQuit = false
  private let terminal = RawTerminal()
  private let clock = ContinuousClock()
  private let start: ContinuousClock.Instant

  /// The minimum time between frames, which limits the rate to 30 per second.
  private static var frameTime: Duration { .milliseconds(34) }

  package init(_ content: Content, at pace: Pace, hasColours: Bool) {
    self.content = content
    self.pace = pace
    screen = Screen(hasColours: hasColours)
    start = clock.now
  }

  /// Plays until the end and restores the terminal.
  ///
  /// - Throws: any error that the `Playable` throws.
  package mutating func play() throws -> StopReason {
    Signals.installHandlers()
    defer { Signals.restoreHandlers() }
    guard terminal.enterRawMode() else { return .closed }
    defer { terminal.restore() }
    while !content.isFinished, !hasQuit {
      guard draw(), try handleInput(until: clock.now + Self.frameTime) else { return .closed }
      if let number = Signals.takePending(), let reason = handleSignal(number) { return reason }
      try content.play(for: pace.advance(to: clock.now - start))
    }
    return .finished
  }

  /// Draws the current frame. Returns false if the terminal was closed.
  private mutating func draw() -> Bool {
    let size = terminal.size
    let text = screen.update(to: content.render(at: pace, in: size), in: size)
    return text.isEmpty || RawTerminal.write(text)
  }

  /// Waits for keys and handles them. Returns false if the terminal was closed.
  private mutating func handleInput(until end: ContinuousClock.Instant) throws -> Bool {
    while !hasQuit, clock.now < end {
      switch terminal.read(within: Int((end - clock.now) / .milliseconds(1)) + 1) {
      case .closed: return false
      case .bytes(let bytes): for key in parser.parse(bytes) { try press(key) }
      case .nothing: return true
      }
    }
    return true
  }

  /// Handles a key.
  mutating func press(_ key: Key) throws {
    switch key {
    case .pause: pace.isPaused.toggle()
    case .step, .back:
      pace.isPaused = true
      try content.press(key)
    case .faster: pace.speed = pace.speed.faster
    case .slower: pace.speed = pace.speed.slower
    case .quit: hasQuit = true
    case .nextScene, .server, .partition, .pauseLeader, .propose, .commandPrompt: try content.press(key)
    }
  }

  /// Handles a signal by ending playback, or by suspending the process until it is continued.
  private mutating func handleSignal(_ number: Int32) -> StopReason? {
    guard Signals.isStop(number) else { return .signal(number) }
    terminal.restore()
    Signals.suspend()
    screen.invalidate()
    return terminal.enterRawMode() ? nil : .closed
  }
}
