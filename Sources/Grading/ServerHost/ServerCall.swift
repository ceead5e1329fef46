import Bytes
import Vocabulary
import Wire

/// A call to a process that hosts servers.
///
/// Servers are values, and the process stores each under a number. An event can store the updated server under a new
/// number and leave the original unchanged, which is how a server is copied.
///
/// Everything in a call is visible to the submission, so calls do not carry the seed, the test's name or the simulated
/// time.
package enum ServerCall: Hashable, Sendable {
  /// Starts a server. The response is a `BootResult`.
  case boot(ServerID, in: Configuration, settings: Settings, from: DiskImage, as: Int)
  /// Delivers an event to a server. The response is an `Outcome`.
  case handle(Event, by: Int, as: Int)
  /// Compares two servers. The response is a `Bool`.
  case compare(Int, with: Int)
  /// Takes a snapshot of a server's built-in state machine. The response is a `StateMachineSnapshot`, or nil.
  case snapshot(of: Int)

  /// An input to a server.
  package enum Event: Hashable, Sendable {
    case message(Message, from: ServerID)
    case timer(Timer)
    case request(Request, from: ClientID)
    case proposal([UInt8])
    case snapshot(through: Index, [UInt8])
    case change(MembershipChange)
    case reset(to: ServerSet)
    case transfer(to: ServerID?)
  }

  /// The maximum number of values that a process can host.
  static let maxHostedValues = 1 << 20
}

extension ServerCall: HostCall {
  package func storingResult(as number: Int) -> ServerCall {
    switch self {
    case .boot(let id, let configuration, let settings, let disk, _):
      .boot(id, in: configuration, settings: settings, from: disk, as: number)
    case .handle(let event, let server, _): .handle(event, by: server, as: number)
    case .compare, .snapshot: self
    }
  }

  package static func summary(of response: [UInt8]) -> String {
    let start = try? BootResult(decoding: response)
    if case .failed(let failure)? = start { return "failed to start: \(failure)" }
    guard case .started(let outcome) = start ?? (try? Outcome(decoding: response)).map(BootResult.started) else {
      return "?"
    }
    let status = outcome.status
    let effects = outcome.effects.count
    return "\(status.role) in term \(status.term) with \(effects) effect\(effects == 1 ? "" : "s")"
  }

  /// The call as a gerund phrase, for failure messages.
  package var description: String {
    switch self {
    case .boot(let id, _, _, _, _): "starting \(id)"
    case .handle(let event, _, _): "handling \(event)"
    case .compare: "comparing two servers"
    case .snapshot: "taking a snapshot of the state machine"
    }
  }
}

extension ServerCall.Event: CustomStringConvertible {
  /// The event as a noun phrase.
  package var description: String {
    switch self {
    case .message(let message, let sender): "\(message.kind.withArticle) from \(sender) in term \(message.term)"
    case .timer(let timer): "the \(timer) timeout"
    case .request(let request, let client): "\(client)'s request \(request)"
    case .proposal: "a command"
    case .snapshot(let index, _): "a snapshot through \(index)"
    case .change(let change): "a request to \(change)"
    case .reset(let voters): "a request to reset the voters to \(voters)"
    case .transfer: "a leadership transfer request"
    }
  }
}
