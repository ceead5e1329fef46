import ServerHost
import Vocabulary

/// A proxy for a service's client whose code runs in another process. Like `RemoteServer`, it is a copy-on-write value.
///
/// Responses are untrusted input. They must decode, but the effects are not validated further here. Once the process
/// has failed, every event returns no effects.
package struct RemoteClient<Client: ServiceClient>: ServiceClient {
  private var remote: RemoteHandle

  /// Creates a client that knows these servers.
  package init(of servers: ServerSet, _ settings: ServiceSettings = ServiceSettings()) {
    let process = Submission.process(hosting: "\(Client.self)")
    remote = RemoteHandle(in: process)
    let call = ClientCall.make(knowing: servers, settings, as: remote.number)
    if let response = process.call(call) { process.scheduleReplay(DeterminismProbe(call: call, response: response)) }
  }

  package mutating func call(_ command: [UInt8]) -> [ClientEffect] { handle(.call(command)) }

  package mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect] {
    handle(.response(response, from: server))
  }

  package mutating func retryTimerFired() -> [ClientEffect] { handle(.retryTimer) }

  private mutating func handle(_ event: ClientCall.Event) -> [ClientEffect] {
    let isShared = !isKnownUniquelyReferenced(&remote)
    let process = remote.process
    let origin = remote
    let shouldReplay = process.isDueForReplay
    if isShared || shouldReplay { remote = RemoteHandle(in: process) }
    let call = ClientCall.handle(event, by: origin.number, as: remote.number)
    guard let bytes = process.call(call), let effects: ClientEffects = process.decode(bytes) else { return [] }
    if shouldReplay { process.scheduleReplay(DeterminismProbe(call: call, response: bytes, origin: origin)) }
    return effects.list
  }

  /// Asks the remote process whether the two clients are equal. Both must be hosted by the same process.
  package static func == (one: RemoteClient, other: RemoteClient) -> Bool {
    one.remote === other.remote
      || one.remote.process.query(ClientCall.compare(one.remote.number, with: other.remote.number)) ?? false
  }

  /// Hashes nothing, because the proxy has no access to the client's state.
  package func hash(into hasher: inout Hasher) {}
}
