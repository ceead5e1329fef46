import Cluster
import Console
import Foundation

/// A server of a local cluster, running in a child process.
final class LocalServer {
  let number: Int
  let redisPort: UInt16
  /// The address on which the server listens for peers.
  let address: String
  let statusPort: UInt16
  /// The addresses of all servers, as in `1=127.0.0.1:7101,2=127.0.0.1:7102`.
  let servers: String
  private let folder: URL
  /// The number of groups.
  var groups = 1
  /// The lesson whose server type to run.
  var lesson = LessonServers.last
  /// Whether the server waits to be added to a cluster.
  var isJoining = false
  var trustsFolder = false
  /// Whether a trial may inject faults through admin commands.
  var isInTrial = false
  /// The spare delay in milliseconds. It is on by default, because local servers share a disk.
  var spareDelay = defaultSpareDelay
  /// The cluster's password and the file that contains it.
  var password: (secret: Password, file: String)?
  /// The server's log file, or nil to inherit this process's standard error.
  var log: URL?
  private var process = Process()
  private var input = Pipe()

  static let defaultSpareDelay = 5

  init(number: Int, redisPort: UInt16, address: String, statusPort: UInt16, servers: String, folder: URL) {
    self.number = number
    self.redisPort = redisPort
    self.address = address
    self.statusPort = statusPort
    self.servers = servers
    self.folder = folder
  }

  /// Creates the servers of a cluster on free ports, each with a data folder inside `folder`.
  static func cluster(of count: Int, in folder: URL) throws -> [LocalServer] {
    let ports = try Address.freePorts(3 * count, from: 6401)
    let list = (1...count).map { "\($0)=127.0.0.1:\(ports[count + $0 - 1])" }.joined(separator: ",")
    return (1...count).map {
      LocalServer(
        number: $0, redisPort: ports[$0 - 1], address: "127.0.0.1:\(ports[count + $0 - 1])",
        statusPort: ports[2 * count + $0 - 1], servers: list, folder: folder.appending(path: "S\($0)"))
    }
  }

  var redisAddress: Address { Address(host: "127.0.0.1", port: redisPort) }

  /// The total size of the server's files.
  var bytesOnDisk: Int {
    let files = try? FileManager.default.contentsOfDirectory(at: folder, includingPropertiesForKeys: [.fileSizeKey])
    return (files ?? []).reduce(0) { sum, file in
      sum + ((try? file.resourceValues(forKeys: [.fileSizeKey]).fileSize) ?? 0)
    }
  }

  /// The last line of the server's log file, if it has one. A trap logs nothing in an optimized build.
  var exitMessage: String? {
    if hasExited, process.terminationReason == .uncaughtSignal, !wasKilled {
      return "it crashed with signal \(process.terminationStatus), as it does after a failed precondition"
    }
    return log.flatMap { try? String(contentsOf: $0, encoding: .utf8) }?.split(separator: "\n").last.map(String.init)
  }

  var hasExited: Bool { !process.isRunning }

  /// Whether another process ended the server, as `kill` does.
  var wasKilled: Bool {
    hasExited && process.terminationReason == .uncaughtSignal && [SIGKILL, SIGTERM].contains(process.terminationStatus)
  }

  var pid: Int32 { process.processIdentifier }

  func start() throws {
    process = Process()
    input = Pipe()
    process.executableURL = Bundle.main.executableURL
    process.arguments = [
      "serve", "--end-with-parent", "--id", "\(number)", "--servers", servers, "--data", folder.path, "--redis",
      "127.0.0.1:\(redisPort)", "--status", "127.0.0.1:\(statusPort)", "--groups", "\(groups)",
      "--lesson", "\(lesson)", "--spare-delay", "\(spareDelay)",
    ]
    if isJoining { process.arguments? += ["--join"] }
    if isInTrial { process.arguments? += ["--in-trial"] }
    if trustsFolder { process.arguments? += ["--trust-folder"] }
    if let password { process.arguments? += ["--password-file", password.file] }
    process.standardInput = input
    if let log { process.standardError = try appending(to: log) }
    do { try process.run() } catch {
      throw CommandError.environment("cannot start S\(number): \(error.localizedDescription)")
    }
  }

  private func appending(to file: URL) throws -> FileHandle {
    if !FileManager.default.fileExists(atPath: file.path) { try Data().write(to: file) }
    let handle = try FileHandle(forWritingTo: file)
    try handle.seekToEnd()
    return handle
  }

  func stop() {
    if process.isRunning { process.terminate() }
    process.waitUntilExit()
  }

  func kill() {
    if process.isRunning { Foundation.kill(process.processIdentifier, SIGKILL) }
    process.waitUntilExit()
  }

  /// Suspends the process until `resume`. To its peers, the server appears very slow.
  func pause() { Foundation.kill(process.processIdentifier, SIGSTOP) }

  func resume() { Foundation.kill(process.processIdentifier, SIGCONT) }
}
