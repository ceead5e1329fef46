import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// A `RedisSession` is the server's end of one Redis connection, and is unrelated to Raft's client sessions. These are
/// the commands that it answers by itself. `ClusterTests` covers those that need the store.
@Suite("Redis client sessions", .deadline)
struct SessionTests {
  @Test("every command in a failed pipeline receives its own error reply")
  func failures() throws {
    let pair = try SessionPair()
    #expect(try pair.reply(to: "SET a 1\r\nSET b 2\r\nGET a\r\n") == "")
    #expect(pair.commands.count == 3)
    pair.session.complete(.unknown)
    let replies = try pair.reply(to: "").split(separator: "\r\n")
    #expect(replies.count == 3 && replies.allSatisfy { $0.hasPrefix("-UNKNOWN the outcome is unknown") })
  }

  @Test("ECHO and PING return binary arguments unchanged, as `redis-cli --pipe` requires")
  func echo() throws {
    let bytes: [UInt8] = [0xFF, 0x00, 0x0D, 0x0A, 0xC3]
    for name in ["ECHO", "PING"] {
      let reply = try SessionPair().reply(to: Array("*2\r\n$4\r\n\(name)\r\n$5\r\n".utf8) + bytes + [0x0D, 0x0A])
      #expect(reply == Array("$5\r\n".utf8) + bytes + [0x0D, 0x0A])
    }
  }

  @Test(
    "the session answers local commands itself and rejects invalid commands in one line",
    arguments: [
      ("PING a b", "-ERR wrong number of arguments for 'ping' command"),
      ("ECHO", "-ERR wrong number of arguments for 'echo' command"),
      ("SELECT", "-ERR wrong number of arguments for 'select' command"),
      ("SELECT 2", "-ERR DB index is out of range: the last group is 1"),
      ("CLIENT SETNAME a", "+OK"), ("client setinfo LIB-NAME redis-py", "+OK"),
      ("CLIENT TRACKING ON", "-ERR unknown subcommand 'TRACKING'; COMMAND LIST shows the supported commands"),
      ("CONFIG SET save 1", "-ERR unknown subcommand 'SET'; COMMAND LIST shows the supported commands"),
      (.respArray("A\r\n+OK"), "-ERR unknown command 'A  +OK'; COMMAND LIST shows the supported commands"),
      (#"ECHO "a \x41\n""#, "$4\r\na A\n"), (#"ECHO 'it\'s\n'"#, "$6\r\nit's\\n"),
      (#"ECHO "a"b"#, "-ERR Protocol error: unbalanced quotes in request"),
      ("*1\r\n:1", "-ERR Protocol error: expected '$', got ':'"),
    ])
  func refusals(command: String, reply: String) throws {
    #expect(try SessionPair().reply(to: command + "\r\n") == reply + "\r\n")
  }

  @Test("a transaction is aborted if one of its commands cannot be queued")
  func abortedTransactions() throws {
    let commands: [String] = [
      "NOSUCH", "GET", "SET a 1 EX 5", "SELECT 1", "RAFT SNAPSHOT", "GET " + String(repeating: "k", count: 2000),
    ]
    for command in commands {
      let pair = try SessionPair()
      let replies = try pair.reply(to: "MULTI\r\nINCR a\r\n\(command)\r\nINCR b\r\nEXEC\r\n").split(separator: "\r\n")
      #expect(replies.map { $0.prefix(4) } == ["+OK", "+QUE", "-ERR", "+QUE", "-EXE"], "\(command)")
      #expect(pair.work.isEmpty, "\(command)")
    }
  }

  @Test("a transaction pipelined after a WATCH is aborted if the WATCH fails")
  func failedWatch() throws {
    let pair = try SessionPair()
    #expect(try pair.reply(to: "WATCH a\r\nMULTI\r\nINCR a\r\nEXEC\r\n") == "")
    pair.session.complete(.refused("no leader"))
    #expect(try pair.reply(to: "").hasPrefix("-ERR no leader\r\n+OK\r\n+QUEUED\r\n-EXECABORT"))
    #expect(pair.commands.map(\.operation) == [.watch])
  }

  @Test("COMMAND lists the supported commands and which of their arguments are keys")
  func catalog() throws {
    let mget = "*7 $4 mget :-2 *0 :1 :-1 :1 *0 ".replacing(" ", with: "\r\n")
    #expect(try SessionPair().reply(to: "COMMAND INFO mget expire\r\n") == "*2\r\n\(mget)$-1\r\n")
    let catalog = try SessionPair().reply(to: "COMMAND\r\n")
    #expect(catalog.contains(mget))
    #expect(catalog.hasPrefix("*" + (try SessionPair().reply(to: "COMMAND COUNT\r\n")).dropFirst()))
  }

  @Test("an HTTP request to the Redis port cannot execute commands", arguments: ["POST", "PUT"])
  func httpRequests(method: String) throws {
    let pair = try SessionPair()
    let reply = try pair.reply(to: "\(method) / HTTP/1.1\r\nHost: 127.0.0.1:6401\r\n\r\nDEL a\r\nRAFT REMOVE 1\r\n")
    #expect(reply.hasSuffix("-ERR Protocol error: this port is for Redis clients, not for HTTP\r\n"))
    #expect(pair.work.isEmpty && !pair.session.connection.isOpen)
  }

  @Test("a late result is not mistaken for the result of the next admin command")
  func lateOutcomes() throws {
    let address = Address(host: "127.0.0.1", port: try TestPorts.take(1)[0])
    let clients = try RedisClients(
      NodeConfiguration(1, of: "test", at: [1: address], redis: address, folder: ""), memory: ClientMemory())
    var clientIDs = ClientIDAllocator(at: 1, startedAt: 0)
    let client = RedisTestClient(Connection(try #require(Socket.connecting(to: try address.resolved()))))
    /// Sends an admin command, and returns its client ID.
    func sendAdminCommand(_ arguments: String) throws -> ClientID {
      client.send("RAFT \(arguments)")
      for _ in 1...1000 {
        _ = client.pollReplyCount()
        var sockets = WatchedSockets()
        clients.watch(&sockets, atMost: 1)
        sockets.wait(until: .now + .seconds(10))
        clients.receive(sockets, using: &clientIDs, atMost: 1)
        clients.serve()
        if let command = clients.takeAdminCommands(using: &clientIDs).first { return command.clientID }
      }
      throw ClusterFailure("the admin command did not arrive")
    }
    func reply() -> String {
      clients.serve()
      let end = MonotonicInstant.now + .seconds(60)
      while client.pollReplyCount() == 0, MonotonicInstant.now < end {}
      return client.takeReply()
    }

    let firstClientID = try sendAdminCommand("ADD 4")
    clients.fireTimers(at: .now + .seconds(61), connected: [])
    #expect(reply().hasPrefix("-UNKNOWN the command timed out"))

    let secondClientID = try sendAdminCommand("TRANSFER")
    clients.complete(.done("the voters are others"), for: firstClientID)
    clients.complete(.done("another server leads"), for: secondClientID)
    #expect(reply() == "another server leads")
  }
}

/// A client's connection, and the session at its other end, without a cluster.
private final class SessionPair {
  /// The work that the session has passed to its node.
  private(set) var work: [RedisSession.Work] = []
  let session: RedisSession
  private let client: Connection

  init() throws {
    let listener = try Socket.listening(at: Address(host: "127.0.0.1", port: 0))
    let address = try Address(host: "127.0.0.1", port: listener.port).resolved()
    client = Connection(try #require(Socket.connecting(to: address)))
    var sockets = WatchedSockets()
    sockets.add(listener)
    sockets.wait(until: .now + .seconds(10))
    session = RedisSession(1, Connection(try #require(listener.accepted())), groups: 2, password: nil)
  }

  /// The commands that the session has passed to the store.
  var commands: [KeyCommand] {
    work.flatMap { work -> [KeyCommand] in if case .store(let pipeline) = work { pipeline.commands } else { [] } }
  }

  /// Sends bytes to the session, and returns its response.
  func reply(to bytes: [UInt8]) throws -> [UInt8] {
    client.send(bytes)
    client.flush()
    if !bytes.isEmpty {
      Self.wait(for: session.connection)
      session.isReadable = true
    }
    var limit = LoopLimit(1_000_000)
    repeat {
      try limit.check()
      if let next = session.takeTurn() { work.append(next) }
    } while session.wantsTurn
    client.receive(limit: 1 << 20)
    defer { client.consume(client.input.count) }
    return Array(client.input)
  }

  func reply(to text: String) throws -> String { String(decoding: try reply(to: Array(text.utf8)), as: UTF8.self) }

  private static func wait(for connection: Connection) {
    var sockets = WatchedSockets()
    sockets.add(connection.socket)
    sockets.wait(until: .now + .seconds(10))
  }
}
