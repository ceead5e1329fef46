import Bytes
import Vocabulary
import Wire

/// Hosts clients of this type until the other process exits, if the command line names the type. Like `ServerHost`,
/// this runs in the submission's process, and is not trusted by the judge.
///
/// - Parameter make: creates a client that knows the given servers.
package func hold<Client: ServiceClient>(
  _ kind: Client.Type, factory make: (ServerSet, ServiceSettings) -> Client
) {
  var clients: [Int: Client] = [:]
  func client(_ number: Int) throws(Undecodable) -> Client {
    guard let client = clients[number] else { throw Undecodable("there is no client \(number)") }
    return client
  }
  serveCalls(forType: "\(Client.self)") { bytes, response throws(Undecodable) in
    switch try ClientCall(decoding: bytes) {
    case .make(let servers, let settings, let number):
      clients[number] = make(servers, settings)
      ClientEffects().encode(into: &response)
    case .handle(let event, let origin, let number):
      var changed = try client(origin)
      ClientEffects(list: changed.handle(event)).encode(into: &response)
      clients[number] = changed
    case .compare(let one, let other): (try client(one) == client(other)).encode(into: &response)
    }
  }
}

extension ServiceClient {
  fileprivate mutating func handle(_ event: ClientCall.Event) -> [ClientEffect] {
    switch event {
    case .call(let command): call(command)
    case .response(let response, let server): receive(response, from: server)
    case .retryTimer: retryTimerFired()
    }
  }
}
