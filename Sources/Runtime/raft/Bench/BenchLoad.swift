import Cluster
import Console

/// A closed-loop load, like that of `redis-benchmark`: each client sends a pipeline, waits for all replies, and
/// repeats.
struct BenchLoad {
  /// A command and its expected reply.
  struct Exchange {
    let name: String
    fileprivate let command: String
    fileprivate let reply: String

    static let ping = Exchange(name: "PING", command: "PING", reply: "+PONG")
    static let set = Exchange(name: "SET", command: "SET key abc", reply: "+OK")
    static let get = Exchange(name: "GET", command: "GET key", reply: "$3\r\nabc")
  }

  struct Statistics {
    /// The throughput, in commands per second.
    let rate: Double
    /// The median latency of a pipeline.
    let median: Duration
  }

  private let connections: [Connection]
  private let commands: Int
  private let request: [UInt8]
  private let replies: [UInt8]
  /// The timeout for the first reply.
  private static let timeout = Duration.seconds(10)

  /// Connects the clients.
  init(of clients: Int, sending commands: Int, _ exchange: Exchange, to address: Address) throws {
    let socketAddress = try address.resolved()
    connections = try (0..<clients).map { _ in
      guard let socket = Socket.connecting(to: socketAddress) else {
        throw ClusterFailure("cannot connect to \(address)")
      }
      return Connection(socket)
    }
    self.commands = commands
    request = Array(String(repeating: exchange.command + "\r\n", count: commands).utf8)
    replies = Array(String(repeating: exchange.reply + "\r\n", count: commands).utf8)
    for connection in connections { connection.send(request) }
  }

  /// Runs the load for `duration`. It can be called again to continue.
  func run(for duration: Duration) throws -> Statistics {
    let start = MonotonicInstant.now
    var sendTimes = Array(repeating: start, count: connections.count)
    var latencies: [Duration] = []
    var end: MonotonicInstant { start + (latencies.isEmpty ? Self.timeout : duration) }
    while MonotonicInstant.now < end {
      var sockets = WatchedSockets()
      for connection in connections {
        connection.flush()
        sockets.add(connection.socket, toWrite: connection.backlog > 0)
      }
      sockets.wait(until: end)
      let now = MonotonicInstant.now
      for (index, connection) in connections.enumerated() where sockets.isReadable(connection.socket) {
        connection.receive(limit: 1 << 20)
        guard try hasAllReplies(connection) else { continue }
        latencies.append(sendTimes[index].duration(to: now))
        sendTimes[index] = now
        connection.send(request)
      }
    }
    guard !latencies.isEmpty else { throw CommandError.failed("no reply within \(Self.timeout)") }
    return Statistics(rate: Double(latencies.count * commands) / (duration / .seconds(1)), median: latencies.median)
  }

  private func hasAllReplies(_ connection: Connection) throws -> Bool {
    guard connection.isOpen else { throw CommandError.failed("the server closed the connection") }
    guard connection.input.count >= replies.count else { return false }
    guard connection.input.elementsEqual(replies) else {
      throw CommandError.failed("unexpected reply: \(String(decoding: connection.input.prefix(200), as: UTF8.self))")
    }
    connection.consume(replies.count)
    return true
  }
}

extension Array where Element: Comparable {
  var median: Element { sorted()[count / 2] }
}
