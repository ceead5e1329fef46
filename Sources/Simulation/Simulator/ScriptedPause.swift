import Vocabulary

/// A pause that begins between two effects, as when the operating system suspends a host.
struct ScriptedPause: Hashable, Sendable {
  let server: ServerID
  let duration: Duration
  var effectsLeft: Int
}

extension World {
  /// Pauses a server once it has performed `count` more effects. It performs the rest of that event's effects afterward.
  package mutating func pause(_ id: ServerID, afterEffects count: Int, for duration: Duration) {
    scriptedPause = ScriptedPause(server: id, duration: duration, effectsLeft: count)
  }

  /// Counts an effect that a server has performed, and begins the scripted pause if it is due.
  mutating func countTowardPause(_ id: ServerID) {
    guard var pending = scriptedPause, pending.server == id else { return }
    pending.effectsLeft -= 1
    scriptedPause = pending.effectsLeft > 0 ? pending : nil
    if scriptedPause == nil { pause(id, for: pending.duration) }
  }
}
