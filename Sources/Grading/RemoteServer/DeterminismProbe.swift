import ServerHost

/// A call that was answered, and that is made again later, on a copy of the server as it was before.
///
/// Servers and clients are values: whatever has happened meanwhile, the answer is the same to the byte. One that keeps
/// state outside of itself, or asks a clock or chance, gives another one.
struct DeterminismProbe: Sendable {
  let call: any HostCall
  let answer: [UInt8]
  /// The value that the call is about; nil if the call makes one.
  var origin: HeldValue?
}

/// Which calls of a run are repeated, and when.
struct Rehearsals: Sendable {
  /// How many calls wait at a time: a repetition comes when much else has happened.
  private static let most = 4

  private(set) var waiting: [DeterminismProbe] = []
  private var events = 0

  /// Whether the next event is repeated: one of four at the beginning of a run, for runs may be short, and one of
  /// sixteen later.
  mutating func isDue() -> Bool {
    defer { events += 1 }
    return events % (events < 64 ? 4 : 16) == 0
  }

  /// Puts a call last, and returns the one whose time has come.
  mutating func exchange(_ rehearsal: DeterminismProbe) -> DeterminismProbe? {
    waiting.append(rehearsal)
    return waiting.count > Self.most ? waiting.removeFirst() : nil
  }
}
