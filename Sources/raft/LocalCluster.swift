import Cluster
import Console
import Foundation
import Synchronization

/// `lab cluster`: some servers on this machine, each in a process of its own, until it is ended.
struct LocalCluster {
  /// How many servers there are, if that is said.
  private let wanted: Int?
  private let groups: Int
  private let data: String?
  private let killInterval: Int?
  private let lesson: Int

  init(_ words: [String]) throws {
    let arguments = try Arguments(
      words, of: "cluster", values: ["--servers", "--groups", "--data", "--kill-every", "--lesson"],
      help: CommandName.raft.helpCommand)
    try arguments.refuseOperands(after: 0)
    wanted = try arguments.number("--servers", atLeast: 1, atMost: Self.mostServers)
    groups = try arguments.number("--groups", atLeast: 1, atMost: 1000) ?? 1
    killInterval = try arguments.number("--kill-every", atLeast: 1, unit: "s")
    lesson = try arguments.number("--lesson", atLeast: 1, atMost: 8) ?? 8
    data = arguments.text("--data")
  }

  func run(on terminal: Terminal) throws {
    let folder = try folder()
    let count = try Self.count(wanted, in: folder)
    defer { if data == nil { try? FileManager.default.removeItem(at: folder) } }
    let servers = try LocalServer.cluster(of: count, in: folder)
    try terminal.say("\(counted(count, "server")), in \(folder.path)\n")
    for server in servers {
      try terminal.say(
        "  S\(server.number)   redis-cli -p \(server.redisPort)   http://127.0.0.1:\(server.statusPort)"
          + "   \(server.address)")
    }
    if lesson == 1 {
      try terminal.say("\nThe servers of lesson 1 elect a leader. They store nothing yet.")
    } else {
      try terminal.say("\nA program of your own: `swift run visits \(servers[0].servers)`, or see Sources/visits.")
    }
    try terminal.say("Ctrl-C ends the servers.\n")
    noteSignals()
    for server in servers {
      server.groups = groups
      server.lesson = lesson
      // What the servers say would stand between the lines that are renewed.
      if LiveStatus.isPossible(on: terminal) { server.log = folder.appending(path: "S\(server.number).txt") }
      try server.start()
    }
    defer { for server in servers { server.stop() } }
    try watch(servers, on: terminal)
  }

  private static let mostServers = 9

  /// How many servers to start: as many as the folder has files of, unless more are wanted. With fewer of them there
  /// may be no majority.
  static func count(_ wanted: Int?, in folder: URL) throws -> Int {
    let kept = (1...mostServers).last { FileManager.default.fileExists(atPath: folder.appending(path: "S\($0)").path) }
    guard let wanted, let kept, wanted < kept else { return wanted ?? kept ?? 3 }
    throw Problem.usage(
      "\(folder.path) has the files of \(kept) servers, and without some of them there may be no majority: leave"
        + " --servers out, or take another folder")
  }

  private func folder() throws -> URL {
    let name = "raft-\(ProcessInfo.processInfo.processIdentifier)"
    let folder = data.map { URL(filePath: $0) } ?? FileManager.default.temporaryDirectory.appending(path: name)
    do {
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    } catch {
      throw Problem.environment("cannot make the folder \(folder.path): \(error.localizedDescription)")
    }
    return folder
  }

  /// Waits for the end, and kills a server now and then if that is asked for.
  private func watch(_ servers: [LocalServer], on terminal: Terminal) throws {
    var nextKill = killInterval.map { Moment.now + .seconds($0) }
    var status = LiveStatus(of: servers, on: terminal)
    while !isEnding.load(ordering: .relaxed) {
      if LiveStatus.isPossible(on: terminal) { status.renew() }
      Thread.sleep(forTimeInterval: 0.2)
      if let server = servers.first(where: \.hasEnded) {
        throw Problem.failed("S\(server.number) has ended: \(server.lastWords ?? "it has said why")")
      }
      guard let killInterval, let due = nextKill, due <= .now, let victim = servers.randomElement() else { continue }
      if !LiveStatus.isPossible(on: terminal) { terminal.note("S\(victim.number) is killed") }
      victim.kill()
      if LiveStatus.isPossible(on: terminal) { status.renew() }
      Thread.sleep(forTimeInterval: 1)
      try victim.start()
      nextKill = .now + .seconds(killInterval)
    }
  }
}

/// Whether the cluster is to end.
let isEnding = Atomic(false)

/// From now on, signals to end are only noted.
func noteSignals() {
  for signal in [SIGINT, SIGTERM] { Foundation.signal(signal) { _ in isEnding.store(true, ordering: .relaxed) } }
}
