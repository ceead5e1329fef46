import Bytes
import KeyValue
import Vocabulary

/// Infers the kind of service from entries and snapshots, for a folder that does not name it.
///
/// A byte-level state machine can store anything, so it is ruled out only by an encoding that is internal to another
/// kind. The store's plain commands and its snapshots are public API, and therefore do not suffice.
struct ServiceEvidence {
  /// The kinds that could have written all of the data.
  private var compatible = Set(ServiceKind.allCases)
  /// The kinds whose internal encodings occur in the data.
  private var recognized: Set<ServiceKind> = []

  /// The kinds to which the data may belong. Contradictory evidence leaves several.
  var kinds: Set<ServiceKind> {
    if recognized.isEmpty { return compatible }
    return recognized.isSubset(of: compatible) ? recognized : recognized.union(compatible)
  }

  mutating func add(_ state: PersistentState) {
    if let snapshot = state.snapshot { add(snapshot) }
    add(state.entries)
  }

  #if OPEN_LESSON_6
    // A service in open form has its own encodings, and `OwnFormat` keeps it apart from all others.
    private mutating func add(_ entries: [Entry]) {}
    private mutating func add(_ snapshot: Snapshot) {}
  #else
    private mutating func add(_ entries: [Entry]) {
      for entry in entries {
        guard case .command(let bytes) = entry.content else { continue }
        if bytes.starts(with: TypedFormat.controlSignature.utf8) { add(.typed, isRecognized: true) }
        if case .command(let command, _)? = LogCommand(bytes)?.call { add(command: command) }
      }
    }

    private mutating func add(_ snapshot: Snapshot) {
      var replica = Replica<SnapshotClassifier>()
      guard (try? replica.restore(snapshot)) != nil else { return }
      add(replica.machine.kind, isRecognized: replica.machine.kind == .typed)
    }
  #endif

  private mutating func add(command: [UInt8]) {
    if let calls = TypedFormat.calls(in: command) {
      add(.typed, isRecognized: calls.contains(where: TypedFormat.resemblesJSON))
    } else if let items = try? Batch(decoding: command).items, items.allSatisfy(Self.isStoreCommand) {
      add(.keyValue, isRecognized: recognized.contains(.keyValue) || items.contains(where: Self.isRedisRequest))
    } else {
      add(.byteLevel, isRecognized: false)
    }
  }

  private mutating func add(_ kind: ServiceKind, isRecognized: Bool) {
    compatible.formIntersection([kind, .byteLevel])
    if isRecognized { recognized.insert(kind) }
  }

  private static func isStoreCommand(_ item: [UInt8]) -> Bool {
    // The opcodes from `readTag` up are those that `RedisStore` adds to lesson 6's.
    item.first ?? 0 >= BatchedRequest.readTag || (try? StoreCommand(item)) != nil
  }

  private static func isRedisRequest(_ item: [UInt8]) -> Bool {
    guard item.first == BatchedRequest.writeTag, let request = try? BatchedRequest(decoding: item) else {
      return false
    }
    return request.pipelines.contains { !$0.commands.isEmpty }
  }
}

/// A state machine that only determines which kind's layout a snapshot has.
private struct SnapshotClassifier: StateMachine {
  private(set) var kind = ServiceKind.byteLevel

  init() {}

  init(serialized bytes: [UInt8]) {
    if bytes.starts(with: TypedFormat.snapshotSignature.utf8) {
      kind = .typed
    } else if Self.hasPartitions(bytes) {
      kind = .keyValue
    }
  }

  private static func hasPartitions(_ bytes: [UInt8]) -> Bool {
    var reader = ByteReader(bytes[...])
    return (0..<KeySpace.partitionCount).allSatisfy { _ in (try? reader.slice(Int(reader.number() as UInt32))) != nil }
  }

  var serialized: [UInt8] { [] }

  func apply(_ commands: [[UInt8]]) -> [[UInt8]] { commands }
}
