import Console
import Foundation
import Linearizability
import TestTraits
import Testing

@testable import Cluster
@testable import raft

/// The parts of `lab cluster trial`: its Redis clients, and its *links*, which are TCP proxies that it can cut.
@Suite("Trial clients and links", .deadline)
struct TrialTests {
  @Test(
    "a trial refuses only what the lesson's servers do not support",
    arguments: [("kill", 2), ("removal", 5), ("transfer", 7), ("operator", 7)])
  func lessons(fault: String, lesson: Int) throws {
    // `--always` names a fault or an admin action for every round, and "operator" stands for any admin action.
    _ = try Trial(["--always", fault, "--lesson", "\(lesson)"])
    let error = #expect(throws: CommandError.self) { try Trial(["--always", fault, "--lesson", "\(lesson - 1)"]) }
    #expect(error?.message.contains("requires lesson \(lesson)") == true)
  }

  @Test(
    "an unanswered call is recorded in the history only if a server may have received it", arguments: [false, true])
  func lostCalls(isReceived: Bool) throws {
    let address = Address(host: "127.0.0.1", port: try TestPorts.take(1)[0])
    let listener = isReceived ? try Socket.listening(at: address) : nil
    let client = TrialClient(1, ports: [address.port])
    var history = History<KeyValueModel>()
    try client.call((.delete("k"), "DEL k"), in: &history)
    var server: Connection?
    let end = MonotonicInstant.now + .seconds(60)
    while !client.isIdle, .now < end {
      server = server ?? listener?.accepted().map { Connection($0) }
      server?.receive(limit: 100)
      // Close the connection once the command has arrived.
      if server?.input.isEmpty == false { server = nil }
      try client.advance(in: &history)
    }

    // This history is linearizable only if it includes the unanswered deletion.
    history.finish(history.call(.put("k", "v"), by: 2), with: .done)
    history.finish(history.call(.get("k"), by: 2), with: .value(nil))
    let isLinearizable =
      if case .linearizable = LinearizabilityChecker(KeyValueModel()).check(history) { true } else { false }
    #expect(client.isIdle && isLinearizable == isReceived)
  }

  @Test("a link that is cut in one direction still forwards bytes in the other", arguments: [false, true])
  func oneWay(areRepliesCut: Bool) throws {
    let listener = try Socket.listening(at: Address(host: "127.0.0.1", port: 0))
    let link = try TrialLink(to: Address(host: "127.0.0.1", port: listener.port))
    func run<Value>(until value: () -> Value?) throws -> Value {
      let end = MonotonicInstant.now + .seconds(60)
      while .now < end {
        var sockets = WatchedSockets()
        link.watch(&sockets)
        sockets.wait(atMost: .milliseconds(1))
        link.advance(sockets)
        if let value = value() { return value }
      }
      throw ClusterFailure("timed out after a minute")
    }

    let address = try Address(host: "127.0.0.1", port: link.port).resolved()
    let clientEnd = Connection(try #require(Socket.connecting(to: address)))
    let serverEnd = Connection(try run { listener.accepted() })
    if areRepliesCut { link.replies = .cut } else { link.requests = .cut }
    let (receivingEnd, blockedEnd) = areRepliesCut ? (serverEnd, clientEnd) : (clientEnd, serverEnd)
    _ = try run {
      for end in [clientEnd, serverEnd] {
        end.send([1])
        end.flush()
        end.receive(limit: 100)
      }
      return receivingEnd.input.dropFirst(10).first
    }
    #expect(blockedEnd.input.isEmpty)
  }

  @Test("an admin command whose reply arrives when a retry is due does not replace the next command")
  func lateReply() throws {
    let listener = try Socket.listening(at: Address(host: "127.0.0.1", port: 0))
    var commands = TrialCommands()
    for text in ["REMOVE 3", "TRANSFER 2"] { commands.add(text, to: [listener.port]) }
    var server: Connection?
    var received: Set<String> = []
    let end = MonotonicInstant.now + .seconds(60)
    while !commands.isEmpty, .now < end {
      commands.advance()
      server = listener.accepted().map { Connection($0) } ?? server
      guard let server else { continue }
      server.receive(limit: 100)
      guard server.input.contains(0x0A) else { continue }
      received.insert(String(decoding: server.input, as: UTF8.self))
      server.consume(server.input.count)
      server.send(Array("+OK\r\n".utf8))
      server.flush()
      Thread.sleep(forTimeInterval: 0.15)  // Longer than the pause between attempts.
    }
    #expect(commands.isEmpty && received == ["RAFT REMOVE 3\r\n", "RAFT TRANSFER 2\r\n"])
  }
}
