// The ServerHost module runs a submission's servers and clients in a separate process on behalf of the grader's tests.
// The RemoteServer module is the other end of the connection.
//
// A submission program calls `hold` with its server type. That function reads each `ServerCall` from a `FramePipe` on
// standard input and passes it to `ServerHost`, which delivers the event to the addressed server. The resulting effects
// and state are written to standard output. ClientHost.swift does the same for clients.
//
// The hosting code shares a process with the submission, which can bypass it and send arbitrary bytes, so it enforces
// nothing. The judge also links this module, for `FramePipe`, the response decoders and `Outcome.hasNumbersInRange`.
// There they handle untrusted input, and must reject it without trapping.
//
// Start with ServerCall.swift and Outcome.swift for the protocol, then read this file.

import Bytes
import Vocabulary
import Wire

/// Hosts the servers of one type, each under a number, and executes the calls that another process sends.
package struct ServerHost<Server: RaftServer> {
  private var servers: [ServerSlot<Server>?] = []
  private let optionalHandlers: OptionalEventHandlers<Server>

  fileprivate init(_ optionalHandlers: OptionalEventHandlers<Server>) {
    self.optionalHandlers = optionalHandlers
  }

  /// Executes a call, and appends the encoded response to `bytes`.
  ///
  /// - Throws: `Undecodable` if the server does not exist or does not support the call.
  mutating func execute(_ call: ServerCall, into bytes: inout [UInt8]) throws(Undecodable) {
    switch call {
    case .boot(let id, let configuration, let settings, let disk, let number):
      start(id, in: configuration, settings, from: disk, as: number).encode(into: &bytes)
    case .handle(let event, let origin, let number):
      var slot = try server(origin)
      // Drop the stored reference, so that the server is mutated in place instead of being copied.
      if origin == number { servers[number] = nil }
      let (reply, effects) = try handle(event, by: &slot.server)
      store(slot, as: number, reply, effects).encode(into: &bytes)
    case .compare(let one, let other): (try server(one).server == server(other).server).encode(into: &bytes)
    case .snapshot(let number):
      let snapshot = try server(number).server.stateMachineSnapshot
      snapshot.map { StateMachineSnapshot(last: $0.last, data: $0.data) }.encode(into: &bytes)
    }
  }

  private func server(_ number: Int) throws(Undecodable) -> ServerSlot<Server> {
    guard number < servers.count, let slot = servers[number] else { throw Undecodable("there is no server \(number)") }
    return slot
  }

  private mutating func start(
    _ id: ServerID, in configuration: Configuration, _ settings: Settings, from disk: DiskImage, as number: Int
  ) -> BootResult {
    do throws(BootFailure) {
      let (server, effects) = try Server.boot(id, in: configuration, settings: settings, from: disk)
      return .started(store(ServerSlot(server: server, lastReported: PersistentState()), as: number, .none, effects))
    } catch {
      return .failed(error)
    }
  }

  private func handle(
    _ event: ServerCall.Event, by server: inout Server
  ) throws(Undecodable) -> (Outcome.Reply, [Effect]) {
    switch event {
    case .message(let message, let sender): return (.none, server.receive(message, from: sender))
    case .timer(let timer): return (.none, server.timerFired(timer))
    case .request(let request, let client): return (.none, server.receive(request, from: client))
    case .snapshot(let index, let data):
      let (answer, effects) = server.compact(through: index, data)
      return (.compaction(answer), effects)
    case .proposal, .change, .reset, .transfer:
      guard let answer = optionalHandlers.handle(event, &server) else {
        throw Undecodable("this server type does not support the event")
      }
      return answer
    }
  }

  /// Stores a server under its number, and returns its reply, effects and observable state.
  private mutating func store(
    _ slot: ServerSlot<Server>, as number: Int, _ reply: Outcome.Reply, _ effects: [Effect]
  ) -> Outcome {
    let server = slot.server
    let state = slot.server.persistent
    while servers.count <= number { servers.append(nil) }
    servers[number] = ServerSlot(server: server, lastReported: state)
    return Outcome(
      reply: reply, effects: effects, status: server.status, base: server.base, membership: server.membership,
      change: StateChange(from: slot.lastReported, to: state))
  }
}

/// A server, and the persistent state that was last reported for it.
private struct ServerSlot<Server: RaftServer> {
  var server: Server
  var lastReported: PersistentState
}

/// Handles the events that only the servers of later lessons support.
private struct OptionalEventHandlers<Server: RaftServer> {
  /// Returns nil for an event that the server does not support.
  let handle: (ServerCall.Event, inout Server) -> (Outcome.Reply, [Effect])?
}

// MARK: The process

/// Hosts servers of this type until the other process exits, if the command line names the type.
package func hold<Server: RaftServer>(_ kind: Server.Type) {
  ServerHost<Server>(OptionalEventHandlers { _, _ in nil }).run()
}

/// Hosts servers that replicate commands.
package func hold<Server: ReplicatedLog>(_ kind: Server.Type) {
  ServerHost<Server>(OptionalEventHandlers { event, server in propose(event, to: &server) }).run()
}

/// Hosts servers that support membership changes.
package func hold<Server: Reconfigurable>(_ kind: Server.Type) {
  ServerHost<Server>(OptionalEventHandlers { event, server in change(event, of: &server) }).run()
}

/// Hosts servers that support leadership transfer.
package func hold<Server: LeadershipTransferring>(_ kind: Server.Type) {
  ServerHost<Server>(
    OptionalEventHandlers { event, server in
      guard case .transfer(let target) = event else { return change(event, of: &server) }
      let (answer, effects) = server.transferLeadership(to: target)
      return (.transfer(answer), effects)
    }
  ).run()
}

private func change(
  _ event: ServerCall.Event, of server: inout some Reconfigurable
) -> (Outcome.Reply, [Effect])? {
  switch event {
  case .change(let change):
    let (answer, effects) = server.change(change)
    return (.change(answer), effects)
  case .reset(let voters):
    let (answer, effects) = server.resetPeers(to: voters)
    return (.change(answer), effects)
  default: return propose(event, to: &server)
  }
}

private func propose(
  _ event: ServerCall.Event, to server: inout some ReplicatedLog
) -> (Outcome.Reply, [Effect])? {
  guard case .proposal(let command) = event else { return nil }
  let (answer, effects) = server.propose(command)
  return (.proposal(answer), effects)
}

extension ServerHost {
  fileprivate consuming func run() {
    var host = self
    serveCalls(forType: "\(Server.self)") { call, response throws(Undecodable) in
      try host.execute(ServerCall(decoding: call), into: &response)
    }
  }
}
