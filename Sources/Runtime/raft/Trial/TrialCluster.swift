import Cluster
import Console
import Foundation

/// The server processes of a trial and the links between them.
final class TrialCluster {
  /// A temporary fault.
  enum Fault: String, CaseIterable {
    case kill, pause, isolate, delay, flap, transfer, removal
    case killTwo = "kill-two"
    case cutOneWay = "cut-one-way"
    case slowDisk = "slow-disk"
    case fullDisk = "full-disk"

    /// A short description.
    var words: String {
      switch self {
      case .kill: "a server crash"
      case .killTwo: "two server crashes"
      case .pause: "a server pause"
      case .isolate: "a network partition"
      case .cutOneWay: "a one-way link failure"
      case .delay: "delayed messages"
      case .flap: "flapping connections"
      case .slowDisk: "a slow disk"
      case .fullDisk: "a full disk"
      case .transfer: "a leadership transfer"
      case .removal: "a server removal"
      }
    }
  }

  let redisPorts: [UInt16]
  private let servers: [LocalServer]
  /// The link from each server to each other server, by their positions in `servers`.
  private let links: [[TrialLink?]]
  private var down: [LocalServer] = []
  private var paused: [LocalServer] = []
  /// The disks that can be filled, and the server whose disk is full.
  private let disks: TrialDisks?
  private var full: LocalServer?
  private var orders = TrialCommands()

  /// Each trial searches for ports in its own range of 27, enough for nine servers. A port is free before its server
  /// starts and while it is down; if a concurrent trial took it, both trials' clients would write to one cluster.
  private static let firstPort = UInt16(10_000 + ProcessInfo.processInfo.processIdentifier % 370 * 27)

  init(of count: Int, in folder: URL, on disks: TrialDisks?) throws {
    self.disks = disks
    do throws(ClusterFailure) {
      let ports = try Address.freePorts(3 * count, from: Self.firstPort)
      redisPorts = Array(ports.prefix(count))
      let addresses = ports.dropFirst(count).prefix(count).map { Address(host: "127.0.0.1", port: $0) }
      var links: [[TrialLink?]] = []
      for one in 0..<count {
        var row: [TrialLink?] = []
        for (other, address) in addresses.enumerated() { row.append(one == other ? nil : try TrialLink(to: address)) }
        links.append(row)
      }
      self.links = links
      servers = (0..<count).map { place in
        let list = links[place].enumerated().map { other, link in
          "\(other + 1)=\(link.map { "127.0.0.1:\($0.port)" } ?? "\(addresses[other])")"
        }
        return LocalServer(
          number: place + 1, redisPort: ports[place], address: "\(addresses[place])",
          statusPort: ports[2 * count + place], servers: list.joined(separator: ","),
          folder: folder.appending(path: "S\(place + 1)"))
      }
    } catch {
      throw CommandError.environment(error.description)
    }
    for server in servers {
      server.log = folder.appending(path: "S\(server.number).txt")
      // Cover leaders both with and without the spare delay.
      if server.number % 2 == 0 { server.spareDelay = 0 }
      try server.start()
    }
  }

  /// Kills all servers.
  func stop() {
    for server in servers { server.kill() }
  }

  func watch(_ sockets: inout WatchedSockets) {
    for link in links.joined() { link?.watch(&sockets) }
    orders.watch(&sockets)
  }

  func advance(_ sockets: WatchedSockets) {
    for link in links.joined() { link?.advance(sockets) }
    orders.advance()
  }

  // MARK: Faults

  func begin(_ fault: Fault) throws {
    let victims = servers.indices.shuffled()
    let first = victims[0]
    switch fault {
    case .kill: kill(first)
    case .killTwo: for victim in victims.prefix(2) { kill(victim) }
    case .pause:
      servers[first].pause()
      paused.append(servers[first])
    case .isolate:
      for other in victims {
        set(.cut, from: first, to: other)
        set(.cut, from: other, to: first)
      }
    case .cutOneWay: set(.cut, from: first, to: victims[victims.count - 1])
    case .delay: for other in victims { set(.delayed(.milliseconds(Int.random(in: 20...400))), from: first, to: other) }
    case .flap:
      for other in victims { for link in [links[first][other], links[other][first]] { link?.isFlapping = true } }
    case .slowDisk: orders.add("SET sync_delay \(Int.random(in: 10...200))", to: [redisPorts[first]])
    case .fullDisk:
      try disks?.fill(first)
      full = servers[first]
      down.append(servers[first])
    case .transfer: orders.add("TRANSFER", to: redisPorts)
    case .removal: orders.add("REMOVE \(first + 1)", to: redisPorts)
    }
  }

  /// Sets the condition of all traffic from one server to another, regardless of which one opened the connection.
  private func set(_ passage: TrialLink.Passage, from sender: Int, to receiver: Int) {
    links[sender][receiver]?.requests = passage
    links[receiver][sender]?.replies = passage
  }

  /// Kills a server, unless another fault of this round has killed it.
  private func kill(_ place: Int) {
    guard !down.contains(where: { $0 === servers[place] }) else { return }
    servers[place].kill()
    down.append(servers[place])
  }

  /// Whether the server with the full disk has exited and logged the reason. True if no disk is full.
  var hasMetFullDisk: Bool {
    full.map { $0.hasEnded && $0.lastWords?.contains("Free some disk space") == true } ?? true
  }

  /// Whether all servers are members again, and no disk is slow.
  var isWhole: Bool { orders.areDone }

  /// Undoes all faults. The admin commands that this requires complete asynchronously.
  func heal() throws {
    orders.drop()
    for port in redisPorts { orders.add("SET sync_delay 0", to: [port]) }
    orders.add("REPLACE \(servers.map { "\($0.number)" }.joined(separator: " "))", to: redisPorts)
    for link in links.joined() { link?.heal() }
    for server in paused { server.resume() }
    disks?.makeRoom()
    for server in down { try server.start() }
    (paused, down, full) = ([], [], nil)
    if let dead = servers.first(where: \.hasEnded) {
      throw CommandError.failed("S\(dead.number) exited unexpectedly; see \(dead.log?.path ?? "its log")")
    }
  }
}
