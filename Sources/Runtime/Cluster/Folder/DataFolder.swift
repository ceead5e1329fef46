import Bytes
import FileDisk
import Vocabulary

/// A server's data folder, read at startup and validated against the startup options.
///
/// Raft requires that a server never forget a vote or an entry, so a folder is rejected if a file is missing or if it
/// was written with incompatible options. Nothing is written before `prepare`, so a rejected folder is left unchanged.
struct DataFolder {
  /// The folder's record, updated with the current options.
  private(set) var record: FolderRecord
  /// Whether no server has used the folder before.
  let isNew: Bool
  /// Whether the folder is a copy, which may be older than the original.
  private(set) var isCopy = false
  /// The new contents of the file `service`.
  private(set) var service = ServiceRecord()
  /// The kinds of service to which the data may belong.
  private(set) var possibleServices = Set(ServiceKind.allCases)

  private let configuration: NodeConfiguration
  /// Whether the folder is only being read as a backup, which changes the advice in error messages.
  private let isBackup: Bool
  /// The files, with the writes of the shared journal applied.
  private var files: [String: [UInt8]]
  private let sharedWrites: [DiskWrite]
  /// The new contents of the file `samples`, if the server has its own storage format.
  private var samples: [UInt8]?
  /// How many groups the folder had before this start.
  private var previousGroups = 0

  /// Reads and validates the files of a folder.
  init(_ found: [String: [UInt8]], for configuration: NodeConfiguration, isBackup: Bool = false) throws(DiskFailure) {
    self.configuration = configuration
    self.isBackup = isBackup
    files = found
    record = FolderRecord(for: configuration)
    isNew = found[FolderRecord.file] == nil && !found.contains { Self.holdsHistory($0.key) && !$0.value.isEmpty }
    if let reason = Self.formatMismatch(of: isNew ? nil : found, for: configuration, isBackup: isBackup) {
      throw DiskFailure(reason)
    }
    sharedWrites = try SharedJournal.writes(in: found, of: configuration.folder)
    for write in sharedWrites { write.apply(to: &files) }
    if !record.hasOwnFormat { try checkService() }
    if !isNew { try readRecord(found) }
    samples = try Self.samples(replacing: isNew ? nil : found[OwnFormat.file], for: configuration)
    try checkOptions()
    detectCopy()
    if configuration.trustsFolder {
      record.watermarks[configuration.id] = nil
      record.fingerprints = [:]
      record.reasonToStop = nil
    }
    // Version 3 stopped a server that a reset had excluded, even if a stray copy had made the reset.
    if record.reasonToStop?.hasPrefix("\(configuration.id) was excluded when") == true { record.reasonToStop = nil }
    if let reason = record.reasonToStop { throw dataLossError(reason, canTrust: true) }
  }

  /// Reads and validates a server's own folder. An unfinished journal can be as large as the state, and is skipped.
  init(on disk: FileDisk, for configuration: NodeConfiguration) throws(DiskFailure) {
    let found = try disk.files { $0.hasPrefix(OwnFormat.prefix) || !$0.hasSuffix(CourseJournal.preparedFile) }
    try self.init(found, for: configuration)
  }

  /// Frees the contents of a journal, once its server has recovered its state.
  mutating func releaseJournal(of group: GroupID) { files[Self.journal(of: group)]?.removeAll() }

  /// When a folder's lock file was created, or nil if the file system does not record that.
  static func lockTime(in folder: String) -> Int? { birthTime(of: "\(folder)/\(DiskWrite.lockFile)") }

  private mutating func detectCopy() {
    let created = Self.lockTime(in: configuration.folder)
    let wasCopied = if let created, let recorded = record.lockTime { created > recorded } else { false }
    // A copy at a new address may be running alongside the original, so it contacts only the servers that it is given.
    if wasCopied, record.addresses[configuration.id] != configuration.addresses[configuration.id] {
      record.addresses = [:]
    }
    isCopy = wasCopied && !configuration.trustsFolder
    // A copy keeps the old time until its quarantine ends, so that the quarantine survives a restart.
    if !isCopy { record.lockTime = created }
  }

  /// The files of one group's server.
  func image(of group: GroupID) -> DiskImage {
    var own = DiskWrite.files(of: group, among: files).filter { !Self.hostFiles.contains($0.key) }
    // An empty journal was created by the host, so the server must see it as absent.
    if own[CourseJournal.file]?.isEmpty == true { own[CourseJournal.file] = nil }
    return DiskImage(files: own)
  }

  /// The state in one group's journal.
  func state(of group: GroupID) throws(DiskFailure) -> PersistentState {
    do throws(DiskFailure) {
      return try CourseJournal.state(in: image(of: group).files[CourseJournal.file] ?? [])
    } catch {
      let reason = error.description.replacing("\"\(CourseJournal.file)\"", with: "\"\(Self.journal(of: group))\"")
      throw DiskFailure("\(errorPrefix): \(reason)")
    }
  }

  /// Throws if a server's journal does not match the recorded watermark and entry.
  func check(_ state: PersistentState, endingAt log: LogEnd, of group: GroupID) throws(DiskFailure) {
    let file = record.hasOwnFormat ? "the recovered log" : "the file \"\(Self.journal(of: group))\""
    if let watermark = record.watermarks[configuration.id]?[group], !log.reaches(watermark) {
      let end = Watermark(term: log.term, index: log.last.index)
      throw dataLossError("\(file) previously reached \(watermark), but now ends at \(end)", canTrust: true)
    }
    guard let entry = record.fingerprints[group] else { return }
    guard EntryFingerprint(at: entry.index, in: state) ?? entry == entry else {
      throw dataLossError("\(file) does not match the committed entry at index \(entry.index)", canTrust: true)
    }
  }

  /// Upgrades the folder to the current format. The record is written last, so that it implies that all other files
  /// exist.
  func prepare(_ record: FolderRecord, on disk: inout FileDisk) throws(DiskFailure) {
    try disk.makePrivate(Self.isServerFile)
    if files[SharedJournal.file]?.isEmpty == false { try SharedJournal.distribute(sharedWrites, on: &disk) }
    for file in requiredFiles where files[file] == nil {
      try disk.perform(.bytes([], of: file, at: 0))
    }
    try disk.sync()
    if let samples, samples != files[OwnFormat.file] { try disk.replace(OwnFormat.file, with: samples) }
    if service != ServiceRecord(), service.bytes != files[ServiceRecord.file] {
      try disk.replace(ServiceRecord.file, with: service.bytes)
    }
    try record.save(on: &disk)
    if files[FolderRecord.format1Others] != nil { try disk.perform(.remove(FolderRecord.format1Others)) }
  }

  // MARK: Files

  private static let hostFiles: Set = [
    FolderRecord.file, FolderRecord.file + ".new", FolderRecord.format1Others, SharedJournal.file, ServiceRecord.file,
    ServiceRecord.file + ".new",
  ]

  /// Whether a file is one that a server writes.
  static func isServerFile(_ name: String) -> Bool {
    let final = name.replacing(/\.(new|prepared)$/, with: "")
    return hostFiles.contains(final) || final == OwnFormat.file || holdsHistory(final)
  }

  static func journal(of group: GroupID) -> String {
    DiskWrite.remove(CourseJournal.file).inFiles(of: group).file
  }

  /// The group whose journal has this name.
  static func group(ofJournal name: String) -> GroupID? {
    let group = GroupID(name.prefix { $0 != "-" }) ?? 0
    return name == journal(of: group) ? group : nil
  }

  private static func holdsHistory(_ name: String) -> Bool {
    group(ofJournal: name) != nil || name == SharedJournal.file || name == FolderRecord.format1Others
      || name.hasPrefix(OwnFormat.prefix)
  }

  private var requiredFiles: [String] {
    guard !record.hasOwnFormat else { return [OwnFormat.file] }
    return (0..<record.groups).map(Self.journal) + (record.groups > 1 ? [SharedJournal.file] : [])
  }

  private var optionNames: OptionNames { configuration.optionNames }

  private var errorPrefix: String {
    isBackup
      ? "\(configuration.folder) is not a valid backup"
      : "\(configuration.id) cannot start from \(configuration.folder)"
  }

  private func dataLossError(_ reason: String, canTrust: Bool = false) -> DiskFailure {
    if isBackup {
      let advice = canTrust ? ". If there is no other copy, `raft restore --trust-folder` restores what remains" : ""
      return DiskFailure("\(errorPrefix): \(reason)\(advice)")
    }
    return DiskFailure(
      "\(errorPrefix): \(reason). The server may have lost votes and acknowledged writes. "
        + "\(optionNames.replacementAdvice(configuration.id))."
        + (canTrust ? " If no other server has the data, use \(optionNames.trust) to start with what remains." : ""))
  }

  // MARK: The service

  /// Throws if the folder belongs to another kind of service, even if the folder is trusted.
  private mutating func checkService() throws(DiskFailure) {
    let stored = isNew ? nil : files[ServiceRecord.file]
    if let stored { service = try decodeService(stored) }
    let groups = files.filter { !$0.value.isEmpty }.keys.compactMap(Self.group(ofJournal:))
    // A server that has stored nothing may have been started with the wrong program, so its folder remains usable.
    if isNew || (groups.isEmpty && !isBackup && isUnestablished) { service.kind = configuration.service }
    possibleServices = service.kind.map { [$0] } ?? inferServices(from: groups)
    service.kind = possibleServices.only
    guard !isBackup, !possibleServices.contains(configuration.service) else { return }
    throw DiskFailure(
      "\(errorPrefix): this program runs \(configuration.service.name), but the folder belongs to "
        + "\(possibleServices.names). Start the program that wrote the data, or use another folder")
  }

  private var isUnestablished: Bool {
    (try? FolderRecord(decoding: files[FolderRecord.file] ?? []))?.identity.isEstablished == false
  }

  private func decodeService(_ bytes: [UInt8]) throws(DiskFailure) -> ServiceRecord {
    if let record = ServiceRecord(decoding: bytes) { return record }
    let problem = "\(errorPrefix): the file \"\(ServiceRecord.file)\""
    guard let format = ServiceRecord.format(of: bytes), format > ServiceRecord.format else {
      throw DiskFailure("\(problem) is damaged: delete it, and the kind of service will be inferred from the log")
    }
    throw DiskFailure(
      "\(problem) has format \(format), but this program supports only format \(ServiceRecord.format): use a newer "
        + "release")
  }

  private func inferServices(from groups: [GroupID]) -> Set<ServiceKind> {
    var evidence = ServiceEvidence()
    // A damaged journal is reported when it is opened.
    for group in groups { if let state = try? state(of: group) { evidence.add(state) } }
    return evidence.kinds
  }

  // MARK: The record

  private mutating func readRecord(_ found: [String: [UInt8]]) throws(DiskFailure) {
    guard let owner = found[FolderRecord.file] else {
      guard configuration.trustsFolder else {
        throw dataLossError("the file \"\(FolderRecord.file)\" is missing", canTrust: true)
      }
      return try inferRecord()
    }
    let format = FolderRecord.format(of: owner) ?? 1
    guard format <= FolderRecord.openFormFormat else {
      throw DiskFailure(
        "\(configuration.folder) has format \(format), but this program supports only formats up to "
          + "\(FolderRecord.openFormFormat): use a newer release")
    }
    do throws(Undecodable) {
      if format >= FolderRecord.format {
        record = try FolderRecord(decoding: owner)
      } else {
        (record.server, record.cluster, record.identity.folders) = try FolderRecord.format1(
          owner: owner, others: found[FolderRecord.format1Others] ?? [])
      }
    } catch {
      guard configuration.trustsFolder else {
        throw dataLossError("the file \"\(FolderRecord.file)\" is damaged: \(error)", canTrust: true)
      }
      return try inferRecord()
    }
    guard record.server == configuration.id, record.cluster == configuration.cluster else {
      throw DiskFailure(
        "\(configuration.folder) belongs to \(record.server) of cluster \(record.cluster.printable), not to "
          + "\(configuration.id) of cluster \(configuration.cluster.printable): check \(optionNames.id), "
          + "\(optionNames.cluster) and \(optionNames.folder)"
      )
    }
    guard format >= FolderRecord.format else { return try inferRecord() }
    if let missing = requiredFiles.first(where: { found[$0] == nil }) {
      throw dataLossError("the file \"\(missing)\" is missing")
    }
  }

  /// Reconstructs the record from the journals, for a folder in format 1 or one whose record is lost.
  private mutating func inferRecord() throws(DiskFailure) {
    guard !record.hasOwnFormat else {
      throw dataLossError(OwnFormat.refusal(of: "rebuilding the file \"\(FolderRecord.file)\""))
    }
    var journals: [GroupID: PersistentState] = [:]
    for (name, bytes) in files where !bytes.isEmpty {
      guard let group = Self.group(ofJournal: name) else { continue }
      journals[group] = try state(of: group)
    }
    let namesFounders = record.infer(from: journals)
    let known = ServerSet(record.identity.folders.keys)
    // Format 1 creates a journal only when it writes the first record. A joining server has no journal in groups that
    // have not added it, and a founder has none until it has connected to a peer.
    let mayLackJournals =
      configuration.isJoining || (known.count == 1 && configuration.servers.count > 1 && journals.isEmpty)
    if mayLackJournals { record.groups = max(record.groups, configuration.groups) }
    if !mayLackJournals,
      let missing = (0..<max(record.groups, configuration.groups)).first(where: { journals[$0] == nil })
    {
      let hint =
        missing >= record.groups ? " (to add groups, first start once with \(optionNames.groups(record.groups)))" : ""
      throw dataLossError("the file \"\(Self.journal(of: missing))\" is missing or empty\(hint)")
    }
    if record.identity.isEstablished, !namesFounders, known != configuration.servers, !configuration.trustsFolder {
      throw DiskFailure(
        "\(configuration.folder) appears to belong to a cluster of \(known), but \(optionNames.servers) lists "
          + "\(configuration.servers): list the original servers, or add \(optionNames.trust) if this list is "
          + "already correct")
    }
  }

  // MARK: Options

  private mutating func checkOptions() throws(DiskFailure) {
    func refusal(_ reason: String) -> DiskFailure { DiskFailure("\(configuration.folder) \(reason)") }
    let identity = record.identity
    let isUnused = !identity.isEstablished && identity.folders.count == 1
    guard !(min(configuration.groups, record.groups)..<record.groups).contains(where: hasState) else {
      throw refusal(
        "contains \(record.groups) groups, not \(configuration.groups): start the server with "
          + "\(optionNames.groups(record.groups))"
      )
    }
    let stored = ServerFeature(ofLesson: record.lesson)
    guard isUnused || stored.isSupported(byLesson: configuration.lesson) else {
      throw refusal(
        "contains a log that a lesson \(configuration.lesson) server would misread: start the server with "
          + "\(optionNames.lesson(stored.lesson)) or later")
    }
    if configuration.isJoining, identity.isEstablished, identity.founders == [configuration.id],
      identity.folders.count == 1
    {
      throw refusal(
        "already contains a single-server cluster and cannot join another: use another folder, or omit "
          + "\(optionNames.join)"
      )
    }
    if isUnused {
      // The server has no log and has never connected to a peer, so nothing depends on its earlier options.
      record.isJoining = configuration.isJoining
      record.identity.founders = configuration.isJoining ? [] : configuration.servers
    } else if !identity.awaitedFounders.isEmpty, !configuration.isJoining, configuration.servers != identity.founders {
      // The founders that it has met may go on without it, and the two clusters must not share a folder number.
      record = FolderRecord(for: configuration)
    } else if !identity.isEstablished, !identity.founders.isEmpty {
      record.isJoining = configuration.isJoining
    }
    let hasFixedMembers = !ServerFeature.membership.isSupported(byLesson: configuration.lesson)
    if hasFixedMembers, !record.isJoining, configuration.servers != record.identity.founders {
      throw refusal(
        "belongs to a cluster of \(identity.founders), and membership changes require lesson "
          + "\(ServerFeature.membership.lesson): "
          + "list exactly these servers in \(optionNames.servers)")
    }
    previousGroups = record.groups
    record.groups = configuration.groups
    record.lesson = configuration.lesson
  }

  /// Whether the server has stored anything that its peers may rely on in a group.
  private func hasState(in group: GroupID) -> Bool {
    guard record.identity.isEstablished else { return false }
    return files[Self.journal(of: group)]?.isEmpty == false || record.watermarks[configuration.id]?[group] != nil
  }

  /// Rejects new groups after a membership change, because a new group starts with the founders, which may be gone. On
  /// a server that joined, a new group starts without a configuration, which is always safe.
  func checkNewGroups(members: ServerSet) throws(DiskFailure) {
    guard configuration.groups > previousGroups, !record.isJoining, !members.isEmpty,
      members != record.identity.founders
    else { return }
    throw DiskFailure(
      "\(configuration.folder) contains \(previousGroups) groups, and groups cannot be added after a "
        + "membership change: start the server with \(optionNames.groups(previousGroups))")
  }
}
