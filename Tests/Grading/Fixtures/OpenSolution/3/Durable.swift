import Bytes
import Vocabulary

/// One frame per event: length, checksum of the length, payload, checksum, and a nonzero end mark.
public struct Durable<Server: ReplicatedLog>: ReplicatedLog {
  /// The wrapped server.
  public private(set) var server: Server
  var term: Term, vote: ServerID?, savedBase: LogPosition, terms: [Term], size: Int

  /// Starts or restarts a server.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (Durable, [Effect]) {
    let file = disk.files["wal"] ?? []
    let written = (file.lastIndex { $0 != 0 } ?? -1) + 1
    var state = PersistentState(), offset = 0
    do throws(Undecodable) {
      while offset + 8 <= written {
        var reader = ByteReader(file[offset...])
        let length = Int(try reader.number() as UInt32)
        let payloadDecides = alt("payloadProvesLength") && offset + length + 13 <= written
        guard try reader.number() == checksum(file[offset..<offset + 4]) || payloadDecides || bug("lengthUnchecked")
        else {
          throw Undecodable("bad length")
        }
        if offset + length + 13 > written { break }
        let payload = try reader.slice(length)
        guard try reader.number() == checksum(payload), try reader.byte() == 0xA5 else {
          if bug("badLastFrameIsTorn"), offset + length + 13 == written { break }
          throw Undecodable("bad checksum")
        }
        try replay(payload, &state)
        offset += length + 13
      }
    } catch {
      throw BootFailure("wal is damaged at byte offset \(offset) (\(error)). Replace this server with a new one.")
    }
    let (server, effects) = try Server.boot(
      id, in: configuration, settings: settings, from: DiskImage(savedState: state))
    var durable = Durable(
      server: server, term: state.term, vote: state.vote, savedBase: state.base, terms: state.entries.map(\.term),
      size: offset)
    var repair: [Effect] = offset < file.count ? [.write(.cut("wal", to: offset)), .sync] : []
    if bug("repairRewritesInPlace"), offset < file.count {
      repair = [.write(.cut("wal", to: 0)), .write(.bytes(Array(file[..<offset]), of: "wal", at: 0)), .sync]
    }
    let saving = bug("bootNotSaved") ? [] : durable.save()
    return (durable, repair + saving + effects)
  }

  mutating func save() -> [Effect] {
    var state = server.persistent
    let rewrites = bug("rewritesOncePerTerm") ? state.base.term != savedBase.term : state.base != savedBase
    var keep = rewrites ? 0 : min(terms.count, state.entries.count)
    if !(bug("sameLengthUnsaved") && terms.count == state.entries.count) {
      while keep > 0, terms[keep - 1] != state.entries[keep - 1].term { keep -= 1 }
    }
    let voted = state.vote != vote && !bug("voteOnlyWithTerm")
    let changed = rewrites || voted || state.term != term || keep != terms.count || keep != state.entries.count
    guard changed || alt("savesAlways") else { return [] }
    (term, vote, savedBase) = (state.term, state.vote, state.base)
    let whole = rewrites || alt("wholeRename") || alt("wholeAppend") || bug("wholeInPlace")
    if whole { keep = 0 }
    terms.replaceSubrange(keep..., with: state.entries[keep...].map(\.term))
    if rewrites, bug("rewriteDropsVote") { state.vote = nil }
    if rewrites, bug("rewriteDropsEntries") { (state.entries, terms) = ([], []) }
    let bytes = frame(state, keep: keep, withSnapshot: whole)
    if bug("wholeInPlace") {
      size = bytes.count
      return [.write(.cut("wal", to: 0)), .write(.bytes(bytes, of: "wal", at: 0)), .sync]
    }
    if rewrites || alt("wholeRename") {
      size = bytes.count
      return [.write(.remove("wal.tmp")), .write(.bytes(bytes, of: "wal.tmp", at: 0))]
        + (bug("renameBeforeSync") ? [] : [.sync]) + [.write(.rename("wal.tmp", to: "wal"))]
        + [.sync]
    }
    defer { size += bytes.count }
    return [.write(.bytes(bytes, of: "wal", at: size)), .sync]
  }

  /// Runs any event on the wrapped server.
  public mutating func handle<Answer>(_ event: (inout Server) -> (Answer, [Effect])) -> (Answer, [Effect]) {
    let (answer, effects) = event(&server)
    if bug("quietEventSkipsSync"), effects.isEmpty { return (answer, save().dropLast()) }
    if alt("leaderSendsFirst"), effects.allSatisfy({ if case .send(.appendEntries, _) = $0 { true } else { false } }) {
      return (answer, effects + save())
    }
    return (answer, save() + effects)
  }
  /// Handles a message from another server.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    handle { ((), $0.receive(message, from: sender)) }.1
  }
  /// Handles an expired timer.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { handle { ((), $0.timerFired(timer)) }.1 }
  /// Appends a command to the log.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { handle { $0.propose(command) } }
  /// Handles a client's request.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    handle { ((), $0.receive(request, from: client)) }.1
  }
}

private func checksum(_ bytes: ArraySlice<UInt8>) -> UInt32 {
  bytes.withUnsafeBufferPointer { buffer in
    var hash: UInt32 = 2_166_136_261, i = 0
    let count = buffer.count, start = buffer.baseAddress
    while i < count {
      hash = (hash ^ UInt32(start.required[i])) &* 16_777_619
      i += 1
    }
    return hash
  }
}

private func frame(_ state: PersistentState, keep: Int, withSnapshot: Bool) -> [UInt8] {
  var body: [UInt8] = []
  func put(_ c: Configuration) {
    let groups = c.groups
    body.append(UInt8(groups.count))
    for set in groups + [c.learners] { body.append(number: set.bits) }
  }
  func put(_ data: [UInt8]) {
    body.append(number: UInt32(data.count))
    body += data
  }
  body.append(number: state.term.number)
  body.append(UInt8(state.vote?.number ?? 0))
  body.append(withSnapshot && state.snapshot != nil ? 1 : 0)
  if withSnapshot, let snapshot = state.snapshot {
    body.append(number: snapshot.last.term.number)
    body.append(number: snapshot.last.index.number)
    put(snapshot.metadata.configuration)
    put(snapshot.data)
  }
  body.append(number: UInt32(keep))
  for entry in state.entries[keep...] {
    body.append(number: entry.term.number)
    switch entry.content {
    case .noop: body.append(0)
    case .command(let data): body.append(1); put(data)
    case .configuration(let c): body.append(2); put(c)
    }
  }
  var bytes: [UInt8] = []
  bytes.append(number: UInt32(body.count))
  bytes.append(number: checksum(bytes[...]))
  bytes += body
  bytes.append(number: checksum(body[...]))
  return bytes + [0xA5]
}

extension ByteReader {
  fileprivate mutating func data() throws(Undecodable) -> [UInt8] { try bytes(Int(try number() as UInt32)) }
  fileprivate mutating func conf() throws(Undecodable) -> Configuration {
    var groups: [ServerSet] = []
    for _ in 0..<(try byte()) { groups.append(ServerSet(bits: try number())) }
    return Configuration(groups: groups, learners: ServerSet(bits: try number()))
  }
}

private func replay(_ payload: ArraySlice<UInt8>, _ state: inout PersistentState) throws(Undecodable) {
  var r = ByteReader(payload)
  state.term = Term(try r.number())
  state.vote = ServerID(exactly: Int(try r.byte()))
  if try r.byte() == 1 {
    let last = LogPosition(term: Term(try r.number()), index: Index(try r.number()))
    state.snapshot = Snapshot(SnapshotMetadata(last: last, configuration: try r.conf()), data: try r.data())
  }
  let keep = Int(try r.number() as UInt32)
  guard keep <= state.entries.count else { throw Undecodable("gap") }
  state.entries.removeSubrange(keep...)
  while !r.isAtEnd {
    let term = Term(try r.number())
    switch try r.byte() {
    case 0: state.entries.append(Entry(term: term, .noop))
    case 1: state.entries.append(Entry(term: term, .command(try r.data())))
    default: state.entries.append(Entry(term: term, .configuration(try r.conf())))
    }
  }
}
