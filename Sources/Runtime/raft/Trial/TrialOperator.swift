import Cluster
import Console
import Foundation
import Vocabulary

/// Carries out the procedures of `Notes/guides/operations.md` on a trial's cluster, while its clients keep running.
///
/// Each action checks both sides: the replicas agree and have every write that the procedure promises to keep, and
/// whenever a majority is intact, it serves requests.
final class TrialOperator {
  enum Action: String, CaseIterable {
    case backup, restore, replacement, reset, move, metadata

    /// Whether the procedure is allowed to lose acknowledged writes.
    var losesWrites: Bool { self == .restore || self == .reset }
  }

  private let cluster: TrialCluster
  private let load: TrialLoad
  private let ledger: AcknowledgedWrites
  private var random = TrialRandom(seed: 0)
  /// The positions of the members, in the random order of the current action.
  private var places: [Int] = []
  private var nextID: Int
  private var folderCount = 0

  init(of cluster: TrialCluster, under load: TrialLoad) {
    (self.cluster, self.load, ledger) = (cluster, load, AcknowledgedWrites(of: cluster, under: load))
    nextID = cluster.members.count + 1
  }

  /// Whether the next action could run out of server IDs. Only `raft restore` makes them available again.
  var needsNewCluster: Bool { nextID + cluster.members.count > 64 }

  /// Performs an action on a healthy cluster and returns its description.
  func perform(_ action: Action, seed: UInt64) throws -> String {
    random = TrialRandom(seed: seed)
    places = cluster.members.indices.shuffled(using: &random)
    let before = cluster.members.map(\.folder)
    try ledger.write()
    let description =
      switch action {
      case .backup: try tryOutBackup()
      case .restore: try restore()
      case .replacement: try replace(places[0])
      case .reset: try reset()
      case .move: try move()
      case .metadata: try changeMetadata()
      }
    if action.losesWrites { _ = try load.takeHistory(within: Trial.patience) }
    try ledger.write()
    try ledger.checkReplicas()
    // A server reaches a newly added peer directly, and through a link only after a restart.
    for place in places where cluster.members.map(\.folder) != before {
      try cluster.kill(place)
      try cluster.start(place)
      try ledger.awaitReplication(to: place)
    }
    return description
  }

  // MARK: Backups

  /// Backs up a server. Returns the backup and the writes that it must contain.
  private func backUp(_ place: Int) throws -> (copy: TrialCluster.Member, keys: [String]) {
    try ledger.awaitReplication(to: place)
    var (copy, keys) = (cluster.members[place], ledger.kept)
    try cluster.kill(place)
    copy.folder = try self.copy(copy.folder)
    try ledger.write()
    try cluster.start(place)
    try raft("verify", copy.folder.path)
    return (copy, keys)
  }

  /// Starts a backup next to the live cluster, either as the guide says or by starting and resetting the copy itself.
  private func tryOutBackup() throws -> String {
    let (copy, keys) = try backUp(places[0])
    let (isRestored, knowsMembers) = (Bool.random(using: &random), Bool.random(using: &random))
    let member = isRestored ? try restored(copy, as: copy.number) : copy
    let outsider = try cluster.startOutsider(member, knowingMembers: knowsMembers)
    defer { outsider.kill() }
    // A peer can prove that the copy is out of date, and the copy then exits.
    try ledger.wait(for: "the copy to start") {
      try load.ask("PING", at: outsider.redisPort) != "" || outsider.hasEnded
    }
    if !isRestored { _ = try load.ask("RAFT RESET \(copy.number)", at: outsider.redisPort) }
    if isRestored, knowsMembers { try ledger.wait(for: "the restored server to stop") { outsider.hasEnded } }
    if !knowsMembers { try ledger.require(keys, at: outsider.redisPort, of: "the backup") }
    try load.run(for: .milliseconds(500))
    try cluster.kill(places[1])
    try cluster.start(places[1])
    try load.run(for: .seconds(1))
    try ledger.write()
    outsider.kill()
    try FileManager.default.removeItem(at: member.folder)
    return "\(isRestored ? "restored" : "reset") a backup of S\(copy.number) next to the live cluster"
  }

  /// Loses every server, and rebuilds the cluster from a backup.
  private func restore() throws -> String {
    let (copy, keys) = try backUp(places[0])
    let isReset = Bool.random(using: &random) && !needsNewCluster
    for place in places { try destroy(place) }
    ledger.forfeitAll(except: keys)
    cluster.members[places[0]] = isReset ? copy : try restored(copy, as: 1)
    if !isReset {
      nextID = 2
      // Forget the old IDs, which would otherwise appear twice in --servers.
      for place in places.dropFirst() { cluster.members[place] = newMember() }
    }
    try cluster.start(places[0])
    if isReset { try ledger.insist(on: "RAFT RESET \(copy.number)") { $0 == "=OK" } }
    for place in places.dropFirst() { try add(isReset ? newMember() : cluster.members[place], at: place) }
    return "restored the cluster from a backup of S\(copy.number) with raft \(isReset ? "reset" : "restore")"
  }

  private func restored(_ copy: TrialCluster.Member, as number: Int) throws -> TrialCluster.Member {
    let member = TrialCluster.Member(number: number, folder: newFolder())
    try raft("restore", copy.folder.path, "--data", member.folder.path, "--id", "\(number)")
    try FileManager.default.removeItem(at: copy.folder)
    return member
  }

  // MARK: Lost servers

  private func replace(_ place: Int) throws -> String {
    let old = cluster.members[place].number
    try destroy(place)
    try ledger.write()
    try change("REMOVE \(old)", unless: .notMember(ServerID(old)))
    try add(newMember(), at: place)
    return "replaced S\(old) with S\(cluster.members[place].number)"
  }

  /// Loses a majority, and resets the cluster to survivors whose logs have different lengths.
  private func reset() throws -> String {
    var survivors = Array(places.prefix(places.count / 2))
    var held: [Int: [String]] = [:]
    for place in survivors {
      try ledger.write()
      try ledger.awaitReplication(to: place)
      held[place] = ledger.kept
      if Bool.random(using: &random) { _ = try load.ask("RAFT SNAPSHOT", at: cluster.redisPorts[place]) }
      // The last survivor may keep running. Otherwise the majority goes on to commit writes that will be lost.
      if place != survivors.last || Bool.random(using: &random) { try cluster.kill(place) }
    }
    if 2 * cluster.running.count > places.count { try ledger.write() }
    for place in places where !survivors.contains(place) { try destroy(place) }
    for place in survivors { try cluster.start(place) }
    let refusals = try force(&survivors)
    ledger.forfeitAll(except: survivors.compactMap { held[$0] }.max { $0.count < $1.count } ?? [])
    for place in places where !survivors.contains(place) { try add(newMember(), at: place) }
    return "reset the cluster to \(counted(survivors.count, "survivor")) after \(counted(refusals, "redirection"))"
  }

  /// Sends a reset to the survivor with the shortest log, and follows the advice in each refusal. Returns the number of
  /// times that it was sent elsewhere.
  private func force(_ survivors: inout [Int]) throws -> Int {
    var (target, redirections, reply) = (survivors[0], 0, "")
    try ledger.wait(for: "a reset to succeed (last reply: \(reply))") {
      let numbers = survivors.map { "\(cluster.members[$0].number)" }.joined(separator: " ")
      reply = try load.ask("RAFT RESET \(numbers)", at: cluster.redisPorts[target])
      guard let advice = reply.firstMatch(of: /(?::|Then) send (the reset|`raft reset [0-9]+`) to S([0-9]+)/),
        let named = survivors.first(where: { cluster.members[$0].number == Int(advice.2) })
      else { return reply == "=OK" }
      if advice.1 != "the reset" {
        for place in survivors where place != named { try destroy(place) }
        survivors = [named]
      }
      (target, redirections) = (named, redirections + 1)
      return false
    }
    return redirections
  }

  // MARK: Folders

  /// Moves a folder by renaming or copying it. If the cluster can spare two servers, another is replaced meanwhile.
  private func move() throws -> String {
    let (place, old) = (places[0], cluster.members[places[0]])
    let isCopied = Bool.random(using: &random)
    try cluster.kill(place)
    cluster.members[place].folder = isCopied ? try copy(old.folder) : newFolder()
    let files = FileManager.default
    try isCopied ? files.removeItem(at: old.folder) : files.moveItem(at: old.folder, to: cluster.members[place].folder)
    let meanwhile = places.count >= 5 ? ", and meanwhile \(try replace(places[1]))" : ""
    try cluster.start(place)
    try ledger.wait(for: "S\(old.number) to leave quarantine") { try ledger.status("quarantined", at: place) == "0" }
    try serveWithBareMajority()
    return "\(isCopied ? "copied" : "renamed") the folder of S\(old.number)\(meanwhile)"
  }

  /// Changes the owner, permissions and times of a running server's files, as container entry points do.
  private func changeMetadata() throws -> String {
    let member = cluster.members[places[0]]
    let changes: [[FileAttributeKey: Any]] = [
      [.posixPermissions: 0o700], [.ownerAccountID: getuid()], [.modificationDate: Date()],
    ]
    let change = changes[.random(in: changes.indices, using: &random)]
    for name in ["", "lock", LessonServers.haveOwnFormat ? "samples" : "journal", "owner"] {
      try FileManager.default.setAttributes(change, ofItemAtPath: member.folder.appending(path: name).path)
    }
    try serveWithBareMajority()
    return "changed the metadata of S\(member.number)'s files"
  }

  /// Restarts the first server while as many others are down as the cluster can tolerate.
  private func serveWithBareMajority() throws {
    let down = places.suffix((places.count - 1) / 2)
    for place in down + [places[0]] { try cluster.kill(place) }
    try cluster.start(places[0])
    try ledger.write()
    for place in down { try cluster.start(place) }
  }

  // MARK: Steps

  private func destroy(_ place: Int) throws {
    try cluster.kill(place)
    try FileManager.default.removeItem(at: cluster.members[place].folder)
  }

  private func newMember() -> TrialCluster.Member {
    defer { nextID += 1 }
    return TrialCluster.Member(number: nextID, folder: newFolder(), isJoining: true)
  }

  private func add(_ member: TrialCluster.Member, at place: Int) throws {
    cluster.members[place] = member
    try cluster.start(place)
    try change("ADD \(member.number)", unless: .alreadyMember(ServerID(member.number)))
  }

  /// Changes the membership. `done` is the refusal that shows that an earlier attempt succeeded without a reply.
  private func change(_ words: String, unless done: ChangeAnswer.Refusal) throws {
    try ledger.insist(on: "RAFT \(words)") { $0.hasPrefix("=done") || $0 == "-ERR \(done)" }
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
  private func raft(_ words: String...) throws {
    let process = Process()
    (process.executableURL, process.arguments) = (Bundle.main.executableURL, words)
    process.standardOutput = FileHandle.nullDevice
    try process.run()
    try ledger.wait(for: "raft \(words[0])") { !process.isRunning }
    guard process.terminationStatus == 0 else { throw CommandError.failed("raft \(words[0]) failed") }
  }
}
