import Bytes
import Vocabulary

// Another design than the course's, made from the empty server: the tests of the open form must accept it.

/// Every event that changes something appends one record: the term, the vote, any new snapshot, how many entries stay,
/// and those that follow.
public struct Durable<Server: ReplicatedLog>: ReplicatedLog {
  /// The inner server.
  public private(set) var server: Server
  private var saved: PersistentState
  private var length: Int

  /// Starts a server with what its disk kept.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (Durable, [Effect]) {
    let file = disk.files["state"] ?? []
    var (state, place) = (PersistentState(), 0)
    do throws(Undecodable) {
      while let payload = try frame(of: file, at: place) {
        try replay(payload, on: &state)
        place = payload.endIndex + 1
      }
    } catch {
      throw BootFailure(
        "the file \"state\" is damaged at byte \(place): \(error.description). Do not start this server")
    }
    let (server, effects) = try Server.boot(
      id, in: configuration, settings: settings, from: DiskImage(savedState: state))
    var durable = Durable(server: server, saved: state, length: place)
    let repair: [Effect] = place < file.count ? [.write(.cut("state", to: place)), .sync] : []
    let saving = durable.save()
    return (durable, repair + saving + effects)
  }

  /// Handles a message: its term first, then what it says.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    handle { server in ((), server.receive(message, from: sender)) }.1
  }

  /// Starts an election, or sends heartbeats.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    handle { server in ((), server.timerFired(timer)) }.1
  }

  /// Appends a command, if the server leads.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    handle { server in server.propose(command) }
  }

  /// Handles a client's request.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    handle { server in ((), server.receive(request, from: client)) }.1
  }

  /// Lets the inner server handle an event, and saves what has changed.
  public mutating func handle<Answer>(_ event: (inout Server) -> (Answer, [Effect])) -> (Answer, [Effect]) {
    let (answer, effects) = event(&server)
    let saving = save()
    return (answer, saving + effects)
  }

  private mutating func save() -> [Effect] {
    let state = server.persistent
    guard state != saved else { return [] }
    let snapshot = state.base == saved.base ? nil : state.snapshot
    var same = snapshot != nil ? 0 : min(saved.entries.count, state.entries.count)
    while same > 0, saved.entries[same - 1].term != state.entries[same - 1].term { same -= 1 }
    var payload: [UInt8] = []
    payload.add(state.term.number)
    payload.add(UInt64(state.vote?.number ?? 0))
    payload.add(snapshot?.last.index.number ?? 0)
    if let snapshot {
      payload.add(Entry(term: snapshot.last.term, .configuration(snapshot.metadata.configuration)))
      payload.add(Entry(term: snapshot.last.term, .command(snapshot.data)))
    }
    payload.add(UInt64(same))
    for entry in state.entries[same...] { payload.add(entry) }
    var bytes: [UInt8] = []
    bytes.add(UInt64(payload.count))
    bytes.add(checksum(bytes[...]))
    bytes.add(checksum(payload[...]))
    bytes += payload + [0xFF]
    defer { length += bytes.count }
    saved = state
    return [.write(.bytes(bytes, of: "state", at: length)), .sync]
  }
}

/// The payload of the frame at a place; nil if the last write did not arrive completely.
private func frame(of file: [UInt8], at place: Int) throws(Undecodable) -> ArraySlice<UInt8>? {
  guard file.count >= place + 24 else { return nil }
  let length = file.number(at: place)
  // A record ends in 0xFF. Where the file ends in zeros, its last write has not arrived completely.
  let isTorn = file.last == 0
  guard checksum(file[place..<place + 8]) == file.number(at: place + 8) else {
    if isTorn { return nil }
    throw Undecodable("a length is wrong")
  }
  let end = place + 24 + Int(length)
  guard end < file.count else { return nil }
  let payload = file[place + 24..<end]
  guard checksum(payload) == file.number(at: place + 16), file[end] == 0xFF else {
    if isTorn { return nil }
    throw Undecodable("a record is wrong")
  }
  return payload
}

private func replay(_ payload: ArraySlice<UInt8>, on state: inout PersistentState) throws(Undecodable) {
  var rest = payload
  state.term = Term(rest.take())
  state.vote = ServerID(exactly: Int(rest.take()))
  if case let index = Index(rest.take()), index > .zero {
    let (first, second) = (rest.takeEntry(), rest.takeEntry())
    guard case .configuration(let configuration) = first.content, case .command(let data) = second.content else {
      throw Undecodable("a snapshot is malformed")
    }
    let last = LogPosition(term: first.term, index: index)
    state.snapshot = Snapshot(SnapshotMetadata(last: last, configuration: configuration), data: data)
  }
  let kept = Int(rest.take())
  guard kept <= state.entries.count else { throw Undecodable("an entry is missing") }
  state.entries.removeSubrange(kept...)
  while !rest.isEmpty { state.entries.append(rest.takeEntry()) }
}

private func checksum(_ bytes: ArraySlice<UInt8>) -> UInt64 {
  bytes.reduce(14_695_981_039_346_656_037) { ($0 ^ UInt64($1)) &* 1_099_511_628_211 }
}

extension [UInt8] {
  fileprivate mutating func add(_ number: UInt64) {
    for shift in 0..<8 { append(UInt8(truncatingIfNeeded: number >> (8 * UInt64(shift)))) }
  }

  fileprivate func number(at place: Int) -> UInt64 {
    (0..<8).reduce(0) { $0 | UInt64(self[place + $1]) << (8 * UInt64($1)) }
  }

  fileprivate mutating func add(_ entry: Entry) {
    add(entry.term.number)
    switch entry.content {
    case .noop: add(0)
    case .command(let command):
      add(1)
      add(UInt64(command.count))
      self += command
    case .configuration(let configuration):
      add(2)
      add(UInt64(configuration.groups.count))
      for group in configuration.groups { add(group.bits) }
      add(configuration.learners.bits)
    }
  }
}

extension ArraySlice<UInt8> {
  fileprivate mutating func take() -> UInt64 {
    let number = Array(prefix(8)).number(at: 0)
    removeFirst(8)
    return number
  }

  fileprivate mutating func takeEntry() -> Entry {
    let term = Term(take())
    switch take() {
    case 0: return Entry(term: term, .noop)
    case 1:
      let count = Int(take())
      defer { removeFirst(count) }
      return Entry(term: term, .command(Array(prefix(count))))
    default:
      let count = Int(take())
      var groups: [ServerSet] = []
      for _ in 0..<count { groups.append(ServerSet(bits: take())) }
      return Entry(term: term, .configuration(Configuration(groups: groups, learners: ServerSet(bits: take()))))
    }
  }
}
