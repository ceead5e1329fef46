import Vocabulary

/// A playground command, such as `step`, `deliver S1 S2`, `fire S1 election` or `propose S2 x`.
package enum PlaygroundCommand: Hashable, Sendable {
  /// Run the next event.
  case step
  /// Advance simulated time by this duration.
  case run(Duration)
  /// Deliver messages now.
  case deliver(Messages)
  /// Deliver copies of messages now. The originals stay in flight.
  case copy(Messages)
  /// Drop messages.
  case lose(Messages)
  /// Make a timer expire now.
  case fire(Timer, ServerID)
  /// Make a client's retry timer expire now.
  case retry(ClientID)
  /// Crash a running server, either now or after it has performed this many more effects.
  case crash(ServerID, afterEffects: Int?)
  /// Pause a server for two election timeouts.
  case pause(ServerID)
  /// Start all servers that are down.
  case startAll
  /// Start a server that is down. If terms are given, its log has one entry for each term.
  case start(ServerID, holding: [Term])
  /// Cut all links of a server.
  case isolate(ServerID)
  /// Restore the cut links of a server.
  case connect(ServerID)
  /// Partition the network, with these servers and clients on one side. The text form names only servers.
  case partition(ServerSet, with: [ClientID])
  /// Cut exactly the links between these servers and the others. The clients' links do not change.
  case split(ServerSet)
  /// Cut or restore the link between two servers.
  case link(ServerID, ServerID, isCut: Bool)
  /// Cut or restore the link between a client and a server.
  case clientLink(ClientID, ServerID, isCut: Bool)
  /// Repair all links, clocks and disks.
  case heal
  /// A lesson-specific command (see `Ability`).
  case request(String, ServerID, value: String)
  /// A lesson-specific command for a client (see `Ability`).
  case call(String, ClientID, values: [String])
  /// A lesson-specific setting, which is possible only before the first event (see `Ability`).
  case set(String, value: String)

  /// A selection of in-flight messages.
  package enum Messages: Hashable, Sendable {
    /// All messages, including those sent in response to them.
    case all
    /// The message with this number.
    case numbered(Int)
    /// The oldest message from the named sender to the named receiver. Either may be a client.
    case oldest(from: String, to: String)
  }

  /// Parses a command. Returns nil if the text is not a valid command.
  ///
  /// - Parameter verbs: those of the playground's abilities. They take precedence over `split`, `cut`, `restore` and
  ///   `set`, which a service may well use for its own commands.
  package init?(_ text: String, verbs: [String] = []) {
    let words = text.split(separator: " ").map { String($0) }
    guard let verb = words.first else { return nil }
    let arguments = words.dropFirst()
    let isBuiltIn = !verbs.contains(verb)
    switch verb {
    case "step" where arguments.isEmpty: self = .step
    case "start" where arguments.first == "all": self = .startAll
    case "heal" where arguments.isEmpty: self = .heal
    case "partition",
      "split" where isBuiltIn:
      let side = arguments.compactMap { ServerID(named: $0) }
      guard !side.isEmpty, side.count == arguments.count else { return nil }
      self = verb == "split" ? .split(ServerSet(side)) : .partition(ServerSet(side), with: [])
    case "cut" where isBuiltIn, "restore" where isBuiltIn:
      guard arguments.count == 2, let other = ServerID(named: words[2]) else { return nil }
      if let client = ClientID(named: words[1]) {
        self = .clientLink(client, other, isCut: verb == "cut")
        return
      }
      guard let one = ServerID(named: words[1]) else { return nil }
      self = .link(one, other, isCut: verb == "cut")
    case "set" where isBuiltIn && arguments.count == 2: self = .set(words[1], value: words[2])
    case "run":
      guard let time = arguments.first.flatMap({ Int($0) }), (1...3_600_000).contains(time) else { return nil }
      self = .run(.milliseconds(time))
    case "deliver", "copy", "lose":
      guard let messages = Messages(arguments) else { return nil }
      switch verb {
      case "deliver": self = .deliver(messages)
      case "copy": self = .copy(messages)
      default: self = .lose(messages)
      }
    default:
      if let client = arguments.first.flatMap({ ClientID(named: $0) }) {
        let values = Array(arguments.dropFirst())
        self = verb == "fire" && values == ["retry"] ? .retry(client) : .call(verb, client, values: values)
        return
      }
      guard let id = arguments.first.flatMap({ ServerID(named: $0) }) else { return nil }
      self.init(verb, id, Array(arguments.dropFirst()))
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
  /// Parses a selection such as `all`, `17`, `S1 S2` or `C1 S1`.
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

extension ClientID {
  /// Parses a client name such as `C1`.
  fileprivate init?(named name: String) {
    guard name.utf8.first == UInt8(ascii: "C"), let number = Int(name.dropFirst()), number >= 1 else { return nil }
    self.init(number)
  }
}

extension ServerID {
  /// Parses a server name from `S1` to `S64`.
  fileprivate init?(named name: String) {
    guard name.utf8.first == UInt8(ascii: "S"), let number = Int(name.dropFirst()) else { return nil }
    self.init(exactly: number)
  }
}
