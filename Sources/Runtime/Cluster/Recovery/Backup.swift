import FileDisk
import KeyValue
import Vocabulary

/// A validated copy of a data folder, from which a new cluster can be created.
///
/// It passes the same checks as a folder at startup. The state machine is not involved, so this works for any.
package struct Backup {
  private let record: FolderRecord
  /// The state of each group.
  private var states: [PersistentState]
  /// The kinds of service to which the data may belong. There can be several if an earlier release wrote it.
  package private(set) var services: Set<ServiceKind>

  /// Validates the files that were read from `folder`. If `trusting`, it accepts what `--trust-folder` accepts.
  package init(_ files: [String: [UInt8]], in folder: String, trusting: Bool) throws(ClusterFailure) {
    let nodeConfiguration = try Self.inferConfiguration(for: files, in: folder, trusting: trusting)
    var states: [PersistentState] = []
    do throws(DiskFailure) {
      let data = try DataFolder(files, for: nodeConfiguration, isBackup: true)
      guard !data.isNew else { throw DiskFailure("\(folder) is not a server's data folder") }
      for group in 0..<nodeConfiguration.groups {
        let state = try data.state(of: group)
        try data.check(state, endingAt: LogEnd(term: state.term, last: state.last), of: group)
        states.append(state)
      }
      record = data.record
      self.states = states
      services = data.possibleServices
    } catch {
      throw ClusterFailure(error.description)
    }
    guard !trusting, let group = states.indices.first(where: isMissing) else { return }
    throw ClusterFailure(
      "\(folder) is not a complete backup: \(server) is not a member of group \(group), whose data is missing or out "
        + "of date. Use a member's folder; if there is none, `raft restore --trust-folder` restores what remains")
  }

  /// The latest configuration in a group's log.
  private func configuration(of group: GroupID) -> Configuration {
    for case .configuration(let latest) in states[group].entries.reversed().lazy.map(\.content) { return latest }
    return states[group].snapshot?.metadata.configuration ?? record.initialConfiguration
  }

  /// Whether the server never received a group's log, or has left that group but not the others.
  private func isMissing(_ group: GroupID) -> Bool {
    !configuration(of: group).members.contains(server)
      && (states[group].last == .origin || states.indices.contains { configuration(of: $0).members.contains(server) })
  }

  /// The options with which the folder's server ran, as far as the folder records them.
  private static func inferConfiguration(
    for files: [String: [UInt8]], in folder: String, trusting: Bool
  ) throws(ClusterFailure) -> NodeConfiguration {
    let owner = files[FolderRecord.file] ?? []
    let record = try? FolderRecord(decoding: owner)
    let old = try? FolderRecord.format1(owner: owner, others: files[FolderRecord.format1Others] ?? [])
    let id = record?.server ?? old?.server ?? 1
    let servers = record?.identity.founders ?? ServerSet((old?.folders ?? [:]).keys)
    let addresses = Dictionary(uniqueKeysWithValues: servers.union([id]).map { ($0, Address(host: "", port: 0)) })
    var nodeConfiguration = try NodeConfiguration(
      id, of: record?.cluster ?? old?.cluster ?? "raft", at: addresses, redis: nil, folder: folder)
    let written = Array(files.keys) + ((try? SharedJournal.writes(in: files, of: folder)) ?? []).map(\.file)
    nodeConfiguration.groups = record?.groups ?? (written.compactMap(DataFolder.group(ofJournal:)).max() ?? 0) + 1
    nodeConfiguration.lesson = record?.lesson ?? nodeConfiguration.lesson
    nodeConfiguration.isJoining = record?.isJoining ?? false
    nodeConfiguration.trustsFolder = trusting
    return nodeConfiguration
  }

  /// The ID of the server from which the backup was taken.
  package var server: ServerID { record.server }
  package var cluster: String { record.cluster }
  package var groups: Int { record.groups }
  package var lesson: Int { record.lesson }

  /// A description of each group's log.
  package var summary: [String] {
    states.enumerated().map { group, state in
      let snapshot = state.snapshot.map { "a snapshot through index \($0.last.index)" } ?? "no snapshot"
      let members = configuration(of: group)
      return "group \(group): last index \(state.last.index) in term \(state.last.term), \(snapshot)"
        + (members == configuration(of: 0) ? "" : "; its members \(members) differ from those of group 0")
        + (isMissing(group) ? "; its data is missing or out of date" : "")
    }
  }

  /// Appends the entries that give a typed service's next command at least this position.
  ///
  /// They are an ordinary session and command, so a release that does not know the command stops at it.
  package mutating func raisePosition(to position: Int) {
    services = [.typed]
    #if !OPEN_LESSON_6
      let last = states[0].last
      let term = max(last.term, Term(1))
      let command = Request.Call.command(TypedFormat.command(minPosition: position), in: last.index.next)
      for request in [Request(number: 0, .open), Request(number: 1, command)] {
        let entry = LogCommand(request, at: .zero, limits: NodeConfiguration.settings.service.sessions)
        states[0].entries.append(Entry(term: term, .command(entry.bytes)))
      }
      states[0].term = max(states[0].term, term)
    #endif
  }

  /// Writes the data to an empty folder, as that of a new cluster whose only member is `id`.
  ///
  /// The new cluster has its own identity and knows no address of the old one, so neither can affect the other. Every
  /// configuration in the log is replaced, so the IDs of the old cluster can be used again.
  package func restore(to folder: String, as id: ServerID, of cluster: String) throws(ClusterFailure) {
    var nodeConfiguration = try NodeConfiguration(
      id, of: cluster, at: [id: Address(host: "", port: 0)], redis: nil, folder: folder)
    nodeConfiguration.groups = groups
    nodeConfiguration.lesson = lesson
    var record = FolderRecord(for: nodeConfiguration)
    record.identity.isEstablished = true
    do throws(DiskFailure) {
      var disk = try FileDisk(folder: folder)
      guard try disk.files().isEmpty else { throw DiskFailure("\(folder) is not empty: choose a new folder") }
      try disk.makePrivate(DataFolder.isServerFile)
      for (group, state) in states.enumerated() {
        let write = try CourseJournal.write(of: state.belonging(to: Configuration(voters: [id])))
        try disk.perform((write ?? .bytes([], of: CourseJournal.file, at: 0)).inFiles(of: group))
        record.watermarks[id, default: [:]][group] = Watermark(term: state.term, index: state.last.index)
      }
      if groups > 1 { try disk.perform(.bytes([], of: SharedJournal.file, at: 0)) }
      try disk.sync()
      try disk.replace(ServiceRecord.file, with: ServiceRecord(kind: services.only, isRestored: true).bytes)
      // The record is written last, so that a server refuses the folder of an interrupted restore.
      record.lockTime = DataFolder.lockTime(in: folder)
      try record.save(on: &disk)
    } catch {
      throw ClusterFailure(error.description)
    }
  }
}

extension PersistentState {
  /// The same log, as if `configuration` had always been in effect.
  fileprivate func belonging(to configuration: Configuration) -> PersistentState {
    PersistentState(
      term: term,
      snapshot: snapshot.map { Snapshot(SnapshotMetadata(last: $0.last, configuration: configuration), data: $0.data) },
      entries: entries.map { entry in
        if case .configuration = entry.content { Entry(term: entry.term, .configuration(configuration)) } else { entry }
      })
  }
}
