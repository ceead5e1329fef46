import ServerHost
import Vocabulary

/// A proxy for a service's client whose code runs in another process. Like `RemoteServer`, it is a copy-on-write value.
///
/// Responses are untrusted input. They must decode, but the effects are not validated further here. Once the process
/// has failed, every event returns no effects.
package struct RemoteClient<Client: ServiceClient>: ServiceClient {
  private var held: RemoteHandle

  /// Creates a client that knows these servers.
  package init(of servers: ServerSet, _ settings: ServiceSettings = ServiceSettings()) {
    let process = Submission.process(holding: "\(Client.self)")
    held = RemoteHandle(in: process)
    let call = ClientCall.make(knowing: servers, settings, as: held.number)
    if let answer = process.call(call) { process.rehearse(DeterminismProbe(call: call, answer: answer)) }
  }

  package mutating func call(_ command: [UInt8]) -> [ClientEffect] { handle(.call(command)) }

  package mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect] {
    handle(.response(response, from: server))
  }

  package mutating func retryTimerFired() -> [ClientEffect] { handle(.retryTimer) }

  private mutating func handle(_ event: ClientCall.Event) -> [ClientEffect] {
    let isShared = !isKnownUniquelyReferenced(&held)
    let (process, origin) = (held.process, held)
    let isRehearsed = process.isDueForRehearsal
    if isShared || isRehearsed { held = RemoteHandle(in: process) }
    let call = ClientCall.handle(event, by: origin.number, as: held.number)
    guard let bytes = process.call(call), let effects: ClientEffects = process.decode(bytes) else { return [] }
    if isRehearsed { process.rehearse(DeterminismProbe(call: call, answer: bytes, origin: origin)) }
    return effects.list
  }

  /// Asks the remote process whether the two clients are equal. Both must be hosted by the same process.
  package static func == (one: RemoteClient, other: RemoteClient) -> Bool {
    one.held === other.held
      || one.held.process.ask(ClientCall.compare(one.held.number, with: other.held.number)) ?? false
  }

  /// Hashes nothing, because the proxy has no access to the client's state.
  package func hash(into hasher: inout Hasher) {}
}
