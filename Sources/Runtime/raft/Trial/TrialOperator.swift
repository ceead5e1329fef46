import Cluster
import Console
import Foundation
import Vocabulary

/// Carries out the procedures of `Notes/guides/operations.md` on a trial's cluster, while its clients keep running.
///
/// Each action checks safety (the replicas agree and have every write that the procedure promises to keep) and liveness
/// (the cluster serves requests whenever a majority is intact). A server is identified by its *position*, which is its
/// index in `TrialCluster.members`.
final class TrialOperator {
  enum Action: String, CaseIterable {
    case backup, restore, replacement, reset, move, metadata

    /// Whether the procedure is allowed to lose acknowledged writes.
    var losesWrites: Bool { self == .restore || self == .reset }
  }

  private let cluster: TrialCluster
  private let load: TrialLoad
  private let writes: AcknowledgedWrites
  private var random = FastRandom(seed: 0)
  /// The positions of the members, in the random order of the current action.
  private var positions: [Int] = []
  private var nextID: Int
  private var folderCount = 0

  init(of cluster: TrialCluster, under load: TrialLoad) {
    self.cluster = cluster
    self.load = load
    writes = AcknowledgedWrites(of: cluster, under: load)
    nextID = cluster.members.count + 1
  }

  /// Whether the next action could run out of server IDs. Only `raft restore` makes them available again.
  var needsNewCluster: Bool { nextID + cluster.members.count > 64 }

  /// Performs an action on a healthy cluster and returns its description.
  func perform(_ action: Action, seed: UInt64) throws -> String {
    random = FastRandom(seed: seed)
    positions = cluster.members.indices.shuffled(using: &random)
    let oldFolders = cluster.members.map(\.folder)
    try writes.write()
    let description =
      switch action {
      case .backup: try testBackup()
      case .restore: try restore()
      case .replacement: try replace(positions[0])
      case .reset: try reset()
      case .move: try move()
      case .metadata: try changeMetadata()
      }
    if action.losesWrites { _ = try load.takeHistory(within: Trial.timeout) }
    try writes.write()
    try writes.checkReplicas()
    // A server reaches a newly added peer directly, and through a link only after a restart.
    for position in positions where cluster.members.map(\.folder) != oldFolders {
      try cluster.kill(position)
      try cluster.start(position)
      try writes.awaitReplication(to: position)
    }
    return description
  }

  // MARK: Backups

  /// Backs up a server. Returns the backup and the writes that it must contain.
  private func backUp(_ position: Int) throws -> (copy: TrialCluster.Member, keys: [String]) {
    try writes.awaitReplication(to: position)
    var copy = cluster.members[position]
    let keys = writes.requiredKeys
    try cluster.kill(position)
    copy.folder = try self.copy(copy.folder)
    try writes.write()
    try cluster.start(position)
    try runRaft("verify", copy.folder.path)
    return (copy, keys)
  }

  /// Starts a backup next to the live cluster, either with `raft restore` as in the guide, or by starting and resetting
  /// the copy itself.
  private func testBackup() throws -> String {
    let (copy, keys) = try backUp(positions[0])
    let isRestored = Bool.random(using: &random)
    let listsMembers = Bool.random(using: &random)
    let member = isRestored ? try restored(copy, as: copy.number) : copy
    let backupServer = try cluster.startNonMember(member, listingMembers: listsMembers)
    defer { backupServer.kill() }
    // A peer can prove that the copy is out of date, and the copy then exits.
    try writes.wait(for: "the copy to start") {
      try load.send("PING", at: backupServer.redisPort) != "" || backupServer.hasExited
    }
    if !isRestored { _ = try load.send("RAFT RESET \(copy.number)", at: backupServer.redisPort) }
    if isRestored, listsMembers { try writes.wait(for: "the restored server to stop") { backupServer.hasExited } }
    if !listsMembers { try writes.requireKeys(keys, at: backupServer.redisPort, of: "the backup") }
    try load.run(for: .milliseconds(500))
    try cluster.kill(positions[1])
    try cluster.start(positions[1])
    try load.run(for: .seconds(1))
    try writes.write()
    backupServer.kill()
    try FileManager.default.removeItem(at: member.folder)
    return "\(isRestored ? "restored" : "reset") a backup of S\(copy.number) next to the live cluster"
  }

  /// Loses every server, and rebuilds the cluster from a backup.
  private func restore() throws -> String {
    let (copy, keys) = try backUp(positions[0])
    let isReset = Bool.random(using: &random) && !needsNewCluster
    for position in positions { try destroy(position) }
    writes.allowLoss(except: keys)
    cluster.members[positions[0]] = isReset ? copy : try restored(copy, as: 1)
    if !isReset {
      nextID = 2
      // Forget the old IDs, which would otherwise appear twice in --servers.
      for position in positions.dropFirst() { cluster.members[position] = newMember() }
    }
    try cluster.start(positions[0])
    if isReset { try writes.retry(sending: "RAFT RESET \(copy.number)") { $0 == TrialReply.bulkString("OK") } }
    for position in positions.dropFirst() { try add(isReset ? newMember() : cluster.members[position], at: position) }
    return "restored the cluster from a backup of S\(copy.number) with raft \(isReset ? "reset" : "restore")"
  }

  /// Runs `raft restore` on a backup, deletes the backup, and returns the restored server.
  private func restored(_ copy: TrialCluster.Member, as number: Int) throws -> TrialCluster.Member {
    let member = TrialCluster.Member(number: number, folder: newFolder())
    try runRaft("restore", copy.folder.path, "--data", member.folder.path, "--id", "\(number)")
    try FileManager.default.removeItem(at: copy.folder)
    return member
  }

  // MARK: Lost servers

  /// Destroys a server, removes it from the cluster, and adds a new one at its position.
  private func replace(_ position: Int) throws -> String {
    let old = cluster.members[position].number
    try destroy(position)
    try writes.write()
    try changeMembership("REMOVE \(old)", accepting: .notMember(ServerID(old)))
    try add(newMember(), at: position)
    return "replaced S\(old) with S\(cluster.members[position].number)"
  }

  /// Loses a majority, and resets the cluster to survivors whose logs have different lengths.
  private func reset() throws -> String {
    var survivors = Array(positions.prefix(positions.count / 2))
    var replicatedKeys: [Int: [String]] = [:]
    for position in survivors {
      try writes.write()
      try writes.awaitReplication(to: position)
      replicatedKeys[position] = writes.requiredKeys
      if Bool.random(using: &random) { _ = try load.send("RAFT SNAPSHOT", at: cluster.redisPorts[position]) }
      // The last survivor may keep running. Otherwise the majority goes on to commit writes that will be lost.
      if position != survivors.last || Bool.random(using: &random) { try cluster.kill(position) }
    }
    if 2 * cluster.running.count > positions.count { try writes.write() }
    for position in positions where !survivors.contains(position) { try destroy(position) }
    for position in survivors { try cluster.start(position) }
    let redirections = try forceReset(&survivors)
    let longestKeyList = survivors.compactMap { replicatedKeys[$0] }.max { $0.count < $1.count }
    writes.allowLoss(except: longestKeyList ?? [])
    for position in positions where !survivors.contains(position) { try add(newMember(), at: position) }
    return "reset the cluster to \(counted(survivors.count, "survivor")) after \(counted(redirections, "redirection"))"
  }

  /// Sends a reset to the survivor with the shortest log, and follows the advice in each refusal. Returns the number of
  /// times that it was sent elsewhere.
  private func forceReset(_ survivors: inout [Int]) throws -> Int {
    var target = survivors[0]
    var redirections = 0
    var reply = ""
    try writes.wait(for: "a reset to succeed (last reply: \(reply))") {
      let numbers = survivors.map { "\(cluster.members[$0].number)" }.joined(separator: " ")
      reply = try load.send("RAFT RESET \(numbers)", at: cluster.redisPorts[target])
      guard let advice = reply.firstMatch(of: /(?::|Then) send (the reset|`raft reset [0-9]+`) to S([0-9]+)/),
        let suggested = survivors.first(where: { cluster.members[$0].number == Int(advice.2) })
      else { return reply == TrialReply.bulkString("OK") }
      // The advice is to reset the cluster to the suggested server alone.
      if advice.1 != "the reset" {
        for position in survivors where position != suggested { try destroy(position) }
        survivors = [suggested]
      }
      target = suggested
      redirections += 1
      return false
    }
    return redirections
  }

  // MARK: Folders

  /// Moves a folder by renaming or copying it. If the cluster can spare two servers, another is replaced meanwhile.
  private func move() throws -> String {
    let position = positions[0]
    let old = cluster.members[position]
    let isCopied = Bool.random(using: &random)
    try cluster.kill(position)
    cluster.members[position].folder = isCopied ? try copy(old.folder) : newFolder()
    if isCopied {
      try FileManager.default.removeItem(at: old.folder)
    } else {
      try FileManager.default.moveItem(at: old.folder, to: cluster.members[position].folder)
    }
    let replacementNote = positions.count >= 5 ? ", and meanwhile \(try replace(positions[1]))" : ""
    try cluster.start(position)
    // A server with a copied folder is quarantined: it does not vote until it has compared logs with its peers.
    try writes.wait(for: "S\(old.number) to leave quarantine") { try writes.status("quarantined", at: position) == "0" }
    try serveWithBareMajority()
    return "\(isCopied ? "copied" : "renamed") the folder of S\(old.number)\(replacementNote)"
  }

  /// Changes the owner, permissions and times of a running server's files, as container entry points do.
  private func changeMetadata() throws -> String {
    let member = cluster.members[positions[0]]
    let changes: [[FileAttributeKey: Any]] = [
      [.posixPermissions: 0o700], [.ownerAccountID: getuid()], [.modificationDate: Date()],
    ]
    let change = changes[.random(in: changes.indices, using: &random)]
    for name in ["", "lock", LessonServers.hasOwnFormat ? "samples" : "journal", "owner"] {
      try FileManager.default.setAttributes(change, ofItemAtPath: member.folder.appending(path: name).path)
    }
    try serveWithBareMajority()
    return "changed the metadata of S\(member.number)'s files"
  }

  /// Restarts the first server while as many others are down as the cluster can tolerate.
  private func serveWithBareMajority() throws {
    let down = positions.suffix((positions.count - 1) / 2)
    for position in down + [positions[0]] { try cluster.kill(position) }
    try cluster.start(positions[0])
    try writes.write()
    for position in down { try cluster.start(position) }
  }

  // MARK: Steps

  /// Kills a server and deletes its folder.
  private func destroy(_ position: Int) throws {
    try cluster.kill(position)
    try FileManager.default.removeItem(at: cluster.members[position].folder)
  }

  private func newMember() -> TrialCluster.Member {
    defer { nextID += 1 }
    return TrialCluster.Member(number: nextID, folder: newFolder(), isJoining: true)
  }

  private func add(_ member: TrialCluster.Member, at position: Int) throws {
    cluster.members[position] = member
    try cluster.start(position)
    try changeMembership("ADD \(member.number)", accepting: .alreadyMember(ServerID(member.number)))
  }

  /// Changes the membership. `alreadyDone` is the refusal that shows that an earlier attempt succeeded without a reply.
  private func changeMembership(_ command: String, accepting alreadyDone: ChangeAnswer.Refusal) throws {
    try writes.retry(sending: "RAFT \(command)") {
      $0.hasPrefix(TrialReply.bulkString("done")) || $0 == "-ERR \(alreadyDone)"
    }
  }

  private func newFolder() -> URL {
    folderCount += 1
    return cluster.folder.appending(path: "data-\(folderCount)")
  }

  private func copy(_ folder: URL) throws -> URL {
    let copy = newFolder()
    try FileManager.default.copyItem(at: folder, to: copy)
    return copy
  }

  /// Runs this program with other arguments, and throws unless it succeeds.
  private func runRaft(_ arguments: String...) throws {
    let process = Process()
    process.executableURL = Bundle.main.executableURL
    process.arguments = arguments
    process.standardOutput = FileHandle.nullDevice
    try process.run()
    try writes.wait(for: "raft \(arguments[0])") { !process.isRunning }
    guard process.terminationStatus == 0 else { throw CommandError.failed("raft \(arguments[0]) failed") }
  }
}
