import Cluster
import Console

/// Tracks which acknowledged writes a trial's cluster must still have, across procedures that may lose some.
///
/// A server is identified by its *position*, which is its index in `TrialCluster.members`.
/// Each write creates a key of its own, so counting keys shows whether one is missing.
final class AcknowledgedWrites {
  private let cluster: TrialCluster
  private let load: TrialLoad
  /// The keys that must exist.
  private(set) var requiredKeys: [String] = []
  /// The keys that a procedure was allowed to lose.
  private var optionalKeys: [String] = []
  private var writeCount = 0

  /// The maximum number of keys that fit comfortably in one inline command.
  private static let maxKeys = 2000

  init(of cluster: TrialCluster, under load: TrialLoad) {
    self.cluster = cluster
    self.load = load
  }

  /// Writes a key. This also checks that the running servers serve requests.
  func write() throws {
    writeCount += 1
    try retry(sending: "SET mark.\(writeCount) 1") { $0 == "+OK" }
    requiredKeys.append("mark.\(writeCount)")
  }

  /// Accepts the loss of every write except `keys`.
  func allowLoss(except keys: [String]) {
    optionalKeys += Set(requiredKeys).subtracting(keys)
    requiredKeys = keys
  }

  /// Waits until the server at a position has committed every write so far.
  func awaitReplication(to position: Int) throws {
    let target = try cluster.running.compactMap { Int(try status("commit_index", at: $0)) }.max() ?? 0
    try wait(for: "S\(cluster.members[position].number) to commit index \(target)") {
      Int(try status("commit_index", at: position)) ?? -1 >= target
    }
  }

  /// Makes each server the leader in turn, so that it replies from its own state, and compares the replies.
  func checkReplicas() throws {
    var survivingCounts: [Int] = []
    for (position, member) in cluster.members.enumerated() {
      try wait(for: "S\(member.number) to become the leader") {
        if try status("role", at: position) == "leader" { return true }
        _ = try load.send("RAFT TRANSFER \(member.number)", at: cluster.redisPorts[position])
        return false
      }
      try requireKeys(requiredKeys, at: cluster.redisPorts[position], of: "S\(member.number)")
      survivingCounts.append(try countExisting(optionalKeys, at: cluster.redisPorts[position]))
      // Run the clients against this leader, so that their history checks its replica too.
      try load.run(for: .milliseconds(30))
    }
    guard Set(survivingCounts).count > 1 else { return }
    throw CommandError.failed(
      "the replicas have diverged: of the writes that could be lost, they have \(survivingCounts)")
  }

  /// Throws unless the server at a port has all of these keys.
  func requireKeys(_ keys: [String], at port: UInt16, of name: String) throws {
    let missing = min(keys.count, Self.maxKeys) - (try countExisting(keys, at: port))
    guard missing == 0 else { throw CommandError.failed("\(name) has lost \(counted(missing, "acknowledged write"))") }
  }

  private func countExisting(_ keys: [String], at port: UInt16) throws -> Int {
    guard !keys.isEmpty else { return 0 }
    let command = "EXISTS " + keys.suffix(Self.maxKeys).joined(separator: " ")
    // Redis prefixes an integer reply with a colon.
    let reply = try retry(sending: command, at: [port]) { $0.hasPrefix(":") }
    return Int(reply.dropFirst()) ?? -1
  }

  // MARK: Commands

  /// A status field of the server at a position, or an empty string if the server does not respond.
  func status(_ field: String, at position: Int) throws -> String {
    let lines = try load.send("INFO", at: cluster.redisPorts[position]).split(whereSeparator: \.isNewline)
    return lines.first { $0.hasPrefix("\(field):") }.map { String($0.dropFirst(field.count + 1)) } ?? ""
  }

  /// Repeats a command until its reply is acceptable, and returns that reply. By default, any running server is used.
  @discardableResult
  func retry(sending command: String, at ports: [UInt16]? = nil, until isAcceptable: (String) -> Bool) throws -> String
  {
    var reply = ""
    try wait(for: "\(command.prefix(40)) to succeed (last reply: \(reply))") {
      let port = (ports ?? cluster.running.map { cluster.redisPorts[$0] }).randomElement() ?? 0
      reply = try load.send(command, at: port)
      return isAcceptable(reply)
    }
    return reply
  }

  /// Polls a condition while the clients keep running. Throws if it times out or a server exits.
  func wait(for description: @autoclosure () -> String, until condition: () throws -> Bool) throws {
    let end = MonotonicInstant.now + Trial.timeout
    while try !condition() {
      try cluster.requireRunning()
      guard MonotonicInstant.now < end else { throw CommandError.failed("timed out waiting for \(description())") }
      try load.run(for: .milliseconds(30))
    }
  }
}
