import Cluster
import Console
import Foundation

/// A live terminal display with one status line per server.
struct LiveStatus {
  private let servers: [LocalServer]
  private let terminal: Terminal
  private var isShown = false

  /// The timeout for a status request. A paused or busy server does not respond in time.
  fileprivate static let timeout = Duration.milliseconds(200)

  /// Creates the display. It prints nothing unless the output is a terminal (`isSupported`).
  init(of servers: [LocalServer], on terminal: Terminal) {
    self.servers = servers
    self.terminal = terminal
  }

  /// Whether the output is a terminal, in which lines can be replaced.
  static func isSupported(on terminal: Terminal) -> Bool { terminal.showsProgress }

  /// Queries the servers and redraws their lines.
  mutating func refresh() { show(servers.map(\.line)) }

  /// Overwrites the previous lines.
  mutating func show(_ lines: [String]) {
    guard Self.isSupported(on: terminal) else { return }
    let start = isShown ? "\u{1B}[\(lines.count)A" : ""
    terminal.printStatus(start + lines.map { "\r\u{1B}[K\($0)" }.joined(separator: "\n"))
    isShown = true
  }

  /// Formats a server's role, term, commit index and disk usage.
  static func line(of number: Int, _ status: String?, disk: Int) -> String {
    let fields = (status ?? "").split(whereSeparator: \.isNewline).map { $0.split(separator: ":", maxSplits: 1) }
    func field(_ name: String) -> String { fields.first { $0.first == name[...] }?.last.map(String.init) ?? "" }
    let name = "  S\(number)".padded(to: 7)
    let diskUsage = String(format: "disk %.1f MB", Double(disk) / 1_000_000)
    guard status != nil else { return name + "not responding".padded(to: 41) + diskUsage }
    return name + field("role").padded(to: 12) + "term \(field("term"))".padded(to: 11)
      + "commit \(field("commit_index"))".padded(to: 18) + diskUsage
  }
}

extension LocalServer {
  fileprivate var line: String {
    let status = try? Administrator(at: redisAddress, password: password?.secret, timeout: LiveStatus.timeout)
      .status()
    return LiveStatus.line(of: number, status, disk: bytesOnDisk) + (hasExited ? "" : "   pid \(pid)")
  }
}
