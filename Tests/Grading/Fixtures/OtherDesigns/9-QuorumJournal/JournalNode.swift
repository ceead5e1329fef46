import JournalProtocol
import Vocabulary

/// A node that keeps a writer's epoch and an accepted epoch apart, as Hadoop does. It saves its whole state with two
/// syncs and a rename, so its memory is ahead of its disk after the first sync. The open form's tests must accept it.
public struct JournalNode: RaftServer {
  /// The client.
  public typealias Client = JournalClient
  struct Copy: Hashable, Sendable {
    var writerEpoch: Epoch
    var acceptedEpoch: Epoch?
    var finalized = false
    var edits: [Edit] = []
  }
  var promise = Epoch.zero
  var copies: [Index: Copy] = [:]

  func segment(_ first: Index) -> Segment? {
    copies[first].map {
      Segment(
        first: first, epoch: $0.acceptedEpoch ?? $0.writerEpoch,
        state: $0.finalized ? .finalized : $0.acceptedEpoch == nil ? .open : .accepted, edits: $0.edits)
    }
  }
  var segments: [Segment] { copies.keys.sorted().compactMap(segment) }

  /// The whole state as a list of numbers of four bytes each.
  var image: [UInt8] {
    var numbers = [promise.number, UInt64(copies.count)]
    for (first, copy) in copies.sorted(by: { $0.key < $1.key }) {
      numbers += [first.number, copy.writerEpoch.number, copy.acceptedEpoch?.number ?? 0, copy.finalized ? 1 : 0]
      numbers.append(UInt64(copy.edits.count))
      for edit in copy.edits { numbers += [UInt64(edit.count)] + edit.map { UInt64($0) } }
    }
    return numbers.flatMap { number in (0..<4).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) } }
  }

  /// Reads the state file.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (JournalNode, [Effect]) {
    var node = JournalNode()
    guard var bytes = disk.files["state"]?[...] else { return (node, []) }
    func next() -> UInt64 { (0..<4).reduce(0) { $0 | UInt64(bytes.removeFirst()) << (8 * $1) } }
    node.promise = Epoch(next())
    for _ in 0..<next() {
      let (first, writer, accepted) = (Index(next()), Epoch(next()), Epoch(next()))
      var copy = Copy(writerEpoch: writer, acceptedEpoch: accepted == .zero ? nil : accepted, finalized: next() == 1)
      for _ in 0..<next() { copy.edits.append((0..<next()).map { _ in UInt8(next()) }) }
      node.copies[first] = copy
    }
    return (node, [])
  }

  /// Executes a request, replaces the state file if necessary, and replies.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    guard let unwrapped = JournalRequest(request) else { return [] }
    let before = self
    let reply = execute(unwrapped)
    var effects: [Effect] = []
    if self != before {
      effects = [
        .write(.remove("tmp")), .write(.bytes(image, of: "tmp", at: 0)), .sync, .write(.rename("tmp", to: "state")),
        .sync,
      ]
    }
    return effects + [.respond(Response(to: request.number, journal: reply), to: client)]
  }

  mutating func execute(_ request: JournalRequest) -> JournalReply {
    switch request {
    case .lastPromise: return .promise(promise)
    case .read: return .segments(segments)
    case .newEpoch(let epoch):
      guard epoch > promise else { return .fenced(by: promise) }
      promise = epoch
      return .granted(lastSegment: segments.last { !$0.edits.isEmpty }?.first)
    case .segment(let first, let operation, let epoch):
      guard epoch >= promise else { return .fenced(by: promise) }
      promise = epoch
      let copy = segment(first)
      switch operation {
      case .start:
        if copy?.isFinalized == true { return .outOfSync }
        if copy?.epoch != epoch { copies[first] = Copy(writerEpoch: epoch) }
      case .append(let edits, let index):
        guard let copy, copy.state == .open, copy.epoch == epoch, index <= copy.end, index >= first else {
          return .outOfSync
        }
        copies[first]?.edits += edits.dropFirst(index.distance(to: copy.end))
      case .finalize(let end):
        guard let copy, !copy.edits.isEmpty, copy.end == end, copy.isFinalized || copy.epoch == epoch else {
          return .outOfSync
        }
        copies[first]?.finalized = true
      case .prepare: return .prepared(copy?.edits.isEmpty == false ? copy : nil)
      case .accept(let edits):
        if copy?.isFinalized != true {
          copies[first] = Copy(writerEpoch: copies[first]?.writerEpoch ?? .zero, acceptedEpoch: epoch, edits: edits)
        }
      }
      return .done
    }
  }

  /// Does nothing.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }
  /// Does nothing.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }
  /// The node saves its own state.
  public static var writesToDisk: Bool { true }
  /// The state as a log.
  public var persistent: PersistentState { PersistentState(promise: promise, segments: segments) }
  /// A summary of the state.
  public var status: Status { Status(promise: promise, segments: segments) }
}
