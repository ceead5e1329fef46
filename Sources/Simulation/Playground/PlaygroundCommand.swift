import Vocabulary

/// What a person asks of a playground, in words: `step`, `deliver S1 S2`, `fire S1 election`, `propose S2 x`.
package enum PlaygroundCommand: Hashable, Sendable {
  /// Let the next event happen.
  case step
  /// Let this much time pass.
  case run(Duration)
  /// Deliver messages now.
  case deliver(Messages)
  /// Deliver copies of messages now. The messages themselves stay on their way.
  case copy(Messages)
  /// Lose messages.
  case lose(Messages)
  /// Make a timer run out now.
  case fire(Timer, ServerID)
  /// Crash a server that runs: now, or after it has performed this many more effects.
  case crash(ServerID, afterEffects: Int?)
  /// Have a server handle nothing for two election timeouts.
  case pause(ServerID)
  /// Start all servers that are down.
  case startAll
  /// Start a server that is down. If terms are given, its log holds an entry of each.
  case start(ServerID, holding: [Term])
  /// Cut all links of a server.
  case isolate(ServerID)
  /// Make the cut links of a server work again.
  case connect(ServerID)
  /// Split the network in two, with these servers and clients on one side. Only a key gives it; it has no text form.
  case partition(ServerSet, with: [ClientID])
  /// Repair all links, clocks and disks. Only a key gives it; it has no text form.
  case heal
  /// What only servers of some lessons can be asked for.
  case request(String, ServerID, value: String)

  /// Messages that are on their way.
  package enum Messages: Hashable, Sendable {
    /// All of them, and those that are sent because of them.
    case all
    /// The one with this number.
    case numbered(Int)
    /// The oldest one between two whose names are given: servers, or a client and a server.
    case oldest(from: String, to: String)
  }

  /// The order that a text names, or nil if it names none.
  package init?(_ text: String) {
    let words = text.split(separator: " ").map { String($0) }
    guard let verb = words.first else { return nil }
    let objects = words.dropFirst()
    switch verb {
    case "step" where objects.isEmpty: self = .step
    case "start" where objects.first == "all": self = .startAll
    case "run":
      guard let time = objects.first.flatMap({ Int($0) }), (1...3_600_000).contains(time) else { return nil }
      self = .run(.milliseconds(time))
    case "deliver", "copy", "lose":
      guard let messages = Messages(objects) else { return nil }
      self = verb == "deliver" ? .deliver(messages) : verb == "copy" ? .copy(messages) : .lose(messages)
    default:
      guard let id = objects.first.flatMap({ ServerID(named: $0) }) else { return nil }
      self.init(verb, id, Array(objects.dropFirst()))
    }
  }

  private init(_ verb: String, _ id: ServerID, _ values: [String]) {
    switch verb {
    case "fire": self = .fire(Timer(values.joined(separator: " ")), id)
    case "crash": self = .crash(id, afterEffects: values.first.flatMap { Int($0) })
    case "start": self = .start(id, holding: values.compactMap { UInt64($0) }.map { Term($0) })
    case "pause": self = .pause(id)
    case "isolate": self = .isolate(id)
    case "connect": self = .connect(id)
    default: self = .request(verb, id, value: values.first ?? "")
    }
  }
}

extension PlaygroundCommand.Messages {
  /// `all`, `17`, `S1 S2`, or `C1 S1`.
  fileprivate init?(_ words: ArraySlice<String>) {
    guard let first = words.first, let last = words.last else { return nil }
    if first == "all" {
      self = .all
    } else if let number = Int(first) {
      self = .numbered(number)
    } else if words.count == 2 {
      self = .oldest(from: first, to: last)
    } else {
      return nil
    }
  }
}

extension ServerID {
  /// The server with this name, `S1` to `S64`.
  fileprivate init?(named name: String) {
    guard name.utf8.first == UInt8(ascii: "S"), let number = Int(name.dropFirst()) else { return nil }
    self.init(exactly: number)
  }
}
