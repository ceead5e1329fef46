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
    var summary: String {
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

  /// A server of the cluster. Its position in `members` determines its ports, which a replacement inherits.
  struct Member {
    let number: Int
    var folder: URL
    var isJoining = false
  }

  private typealias Ports = (redis: UInt16, peers: UInt16, status: UInt16)

  var members: [Member]
  private let lesson: Int
  let redisPorts: [UInt16]
  /// The folder that contains the data folders and the logs.
  let folder: URL
  /// The ports of each position. The last position is for a server outside the cluster.
  private let ports: [Ports]
  /// The process at each position, or nil if it was stopped on purpose.
  private var processes: [LocalServer?]
  /// The link from each position to each other position.
  private let links: [[TrialLink?]]
  private var paused: [LocalServer] = []
  /// The disks that can be filled.
  private let disks: TrialDisks?
  /// The server whose disk is full.
  private var fullDiskServer: LocalServer?
  private var adminCommands = TrialCommands()

  /// Each trial searches for ports in its own range of 30, enough for ten servers. A port is free before its server
  /// starts and while it is down; if a concurrent trial took it, both trials' clients would write to one cluster.
  private static let firstPort = UInt16(10_000 + ProcessInfo.processInfo.processIdentifier % 333 * 30)

  init(of count: Int, lesson: Int, in folder: URL, on disks: TrialDisks?) throws {
    self.lesson = lesson
    self.folder = folder
    self.disks = disks
    members = (1...count).map { Member(number: $0, folder: folder.appending(path: "S\($0)")) }
    processes = members.map { _ in nil }
    let freePorts = try Address.freePorts(3 * (count + 1), from: Self.firstPort)
    let ports: [Ports] = stride(from: 0, to: freePorts.count, by: 3).map {
      (redis: freePorts[$0], peers: freePorts[$0 + 1], status: freePorts[$0 + 2])
    }
    self.ports = ports
    redisPorts = ports.prefix(count).map(\.redis)
    links = try (0..<count).map { sender in
      try (0..<count).map { receiver in
        receiver == sender ? nil : try TrialLink(to: Address(host: "127.0.0.1", port: ports[receiver].peers))
      }
    }
    for position in members.indices { try start(position) }
  }

  // MARK: Processes

  /// The positions of the servers that should be running.
  var running: [Int] { members.indices.filter { processes[$0] != nil } }

  /// Starts the member at a position, unless it is running. It reaches the other members through the links.
  func start(_ position: Int) throws {
    guard processes[position] == nil else { return }
    let peers = members.indices.map { (members[$0].number, links[position][$0]?.port ?? ports[$0].peers) }
    let server = makeServer(members[position], at: position, peers: peers)
    server.log = folder.appending(path: "S\(server.number).txt")
    try server.start()
    processes[position] = server
  }

  /// Starts a server that is not part of the cluster, on ports of its own. If `listingMembers` is true, it is given the
  /// members' addresses. The caller must stop it.
  func startNonMember(_ member: Member, listingMembers: Bool) throws -> LocalServer {
    let others = members.indices.filter { listingMembers && members[$0].number != member.number }
    let peers = [(member.number, ports[members.count].peers)] + others.map { (members[$0].number, ports[$0].peers) }
    let server = makeServer(member, at: members.count, peers: peers)
    server.log = folder.appending(path: "outsider.txt")
    try server.start()
    return server
  }

  private func makeServer(_ member: Member, at position: Int, peers: [(number: Int, port: UInt16)]) -> LocalServer {
    let server = LocalServer(
      number: member.number, redisPort: ports[position].redis, address: "127.0.0.1:\(ports[position].peers)",
      statusPort: ports[position].status, servers: peers.map { "\($0)=127.0.0.1:\($1)" }.joined(separator: ","),
      folder: member.folder)
    server.lesson = lesson
    server.isInTrial = true
    server.isJoining = member.isJoining
    // Cover leaders both with and without `spare_delay`, which delays entries to followers outside the fastest quorum.
    if server.number % 2 == 0 { server.spareDelay = 0 }
    return server
  }

  /// Kills the server at a position, unless it is already down.
  func kill(_ position: Int) throws {
    try requireRunning()
    processes[position].take()?.kill()
  }

  /// Kills all servers.
  func stop() {
    for case let server? in processes + [fullDiskServer] { server.kill() }
  }

  /// Throws if a server has exited by itself.
  func requireRunning() throws {
    guard let exited = processes.compactMap(\.self).first(where: \.hasExited) else { return }
    throw CommandError.failed("S\(exited.number) exited unexpectedly: \(exited.exitMessage ?? "its log is empty")")
  }

  func watch(_ sockets: inout WatchedSockets) {
    for link in links.joined() { link?.watch(&sockets) }
    adminCommands.watch(&sockets)
  }

  func advance(_ sockets: WatchedSockets) {
    for link in links.joined() { link?.advance(sockets) }
    adminCommands.advance()
  }

  // MARK: Faults

  func inject(_ fault: Fault, using random: inout FastRandom) throws {
    let shuffledPositions = members.indices.shuffled(using: &random)
    let victim = shuffledPositions[0]
    switch fault {
    case .kill: try kill(victim)
    case .killTwo: for position in shuffledPositions.prefix(2) { try kill(position) }
    case .pause:
      processes[victim]?.pause()
      paused += [processes[victim]].compactMap(\.self)
    case .isolate:
      for other in shuffledPositions {
        set(.cut, from: victim, to: other)
        set(.cut, from: other, to: victim)
      }
    case .cutOneWay: set(.cut, from: victim, to: shuffledPositions[shuffledPositions.count - 1])
    case .delay:
      for other in shuffledPositions {
        set(.delayed(.milliseconds(Int.random(in: 20...400, using: &random))), from: victim, to: other)
      }
    case .flap:
      for other in shuffledPositions {
        links[victim][other]?.isFlapping = true
        links[other][victim]?.isFlapping = true
      }
    case .slowDisk:
      adminCommands.add("SET sync_delay \(Int.random(in: 10...200, using: &random))", to: [redisPorts[victim]])
    case .fullDisk:
      try disks?.fill(victim)
      fullDiskServer = processes[victim].take()
    case .transfer: adminCommands.add("TRANSFER", to: redisPorts)
    case .removal: adminCommands.add("REMOVE \(members[victim].number)", to: redisPorts)
    }
  }

  /// Sets the condition of all traffic from one server to another, regardless of which one opened the connection.
  private func set(_ state: TrialLink.LinkState, from sender: Int, to receiver: Int) {
    links[sender][receiver]?.requests = state
    links[receiver][sender]?.replies = state
  }

  /// Whether the server with the full disk has exited and logged the reason. True if no disk is full.
  var hasExitedOnFullDisk: Bool {
    fullDiskServer.map { $0.hasExited && $0.exitMessage?.contains("Free some disk space") == true } ?? true
  }

  /// Whether all servers are members again, and no disk is slow.
  var isHealed: Bool { adminCommands.isEmpty }

  /// Undoes all faults. The admin commands that this requires complete asynchronously.
  func heal() throws {
    adminCommands.removeAll()
    for port in redisPorts { adminCommands.add("SET sync_delay 0", to: [port]) }
    if ServerFeature.membership.isSupported(byLesson: lesson) {
      adminCommands.add("REPLACE \(members.map { "\($0.number)" }.joined(separator: " "))", to: redisPorts)
    }
    for link in links.joined() { link?.heal() }
    for server in paused where !server.hasExited { server.resume() }
    disks?.freeSpace()
    for position in members.indices { try start(position) }
    paused = []
    fullDiskServer = nil
    try requireRunning()
  }
}
