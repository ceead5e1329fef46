import Cluster
import Console
import Foundation

/// A line for each server of a cluster, which is renewed as long as the cluster runs.
struct LiveStatus {
  private let servers: [LocalServer]
  private let terminal: Terminal
  private var isShown = false

  /// How long a server may take to say how it is. One that is stopped or busy says nothing.
  fileprivate static let patience = Duration.milliseconds(200)

  /// The lines of these servers. Without a terminal there are none: see `isPossible`.
  init(of servers: [LocalServer], on terminal: Terminal) { (self.servers, self.terminal) = (servers, terminal) }

  /// Whether the output is a terminal, in which lines can be replaced.
  static func isPossible(on terminal: Terminal) -> Bool { terminal.showsProgress }

  /// Shows the lines in the place of those that were shown before.
  mutating func renew() { show(servers.map(\.line)) }

  /// Replaces the lines by others.
  mutating func show(_ lines: [String]) {
    guard Self.isPossible(on: terminal) else { return }
    let start = isShown ? "\u{1B}[\(lines.count)A" : ""
    terminal.note(start + lines.map { "\r\u{1B}[K\($0)" }.joined(separator: "\n"))
    isShown = true
  }

  /// How a server is: its role, its term, the last entry that is committed, and how much it has on its disk.
  static func line(of number: Int, _ status: String?, disk: Int) -> String {
    let fields = (status ?? "").split(whereSeparator: \.isNewline).map { $0.split(separator: ":", maxSplits: 1) }
    func field(_ name: String) -> String { fields.first { $0.first == name[...] }?.last.map(String.init) ?? "" }
    let name = "  S\(number)".padded(to: 7)
    let place = String(format: "disk %.1f MB", Double(disk) / 1_000_000)
    guard status != nil else { return name + "does not reply".padded(to: 41) + place }
    return name + field("role").padded(to: 12) + "term \(field("term"))".padded(to: 11)
      + "commit \(field("commit_index"))".padded(to: 18) + place
  }
}

extension LocalServer {
  fileprivate var line: String {
    let status = try? Administrator(at: redisAddress, password: password?.secret, patience: LiveStatus.patience)
      .status()
    return LiveStatus.line(of: number, status, disk: bytesOnDisk)
  }
}
