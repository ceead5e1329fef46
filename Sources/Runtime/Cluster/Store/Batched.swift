import Bytes
import KeyValue
import Persistence
import Vocabulary

#if !WITHOUT_LESSON_8
  import Reads
#endif

/// Wraps a state machine so that each command is a batch of the wrapped machine's commands.
///
/// A batch uses one log entry and one response, and takes effect atomically.
public struct Batched<Machine: ReadableMachine>: ReadableMachine {
  private(set) var machine: Machine

  /// Creates the initial state.
  public init() { machine = Machine() }

  /// Restores the wrapped state machine from a snapshot.
  public init(serialized bytes: [UInt8]) throws(Undecodable) { machine = try Machine(serialized: bytes) }

  /// A snapshot of the wrapped state machine.
  public var serialized: [UInt8] { machine.serialized }

  /// The wrapped state machine's fatal error, if any.
  public var fatalErrorMessage: String? { machine.fatalErrorMessage }

  /// Executes each batch, until one causes a fatal error. A malformed batch is treated as empty.
  public mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] {
    var completed: [[UInt8]] = []
    for command in commands {
      var results = Results()
      var rest = ((try? Batch(decoding: command))?.items ?? [])[...]
      while !rest.isEmpty {
        for result in machine.apply(Array(rest.prefix(Results.step))) { results.add(result) }
        guard fatalErrorMessage == nil else { return completed }
        rest = rest.dropFirst(Results.step)
      }
      completed.append(results.bytes)
    }
    return completed
  }

  /// Returns the results of a read-only batch, or nil if any of its commands writes.
  public func read(_ command: [UInt8]) -> [UInt8]? {
    var results = Results()
    var reader = ByteReader(command[...])
    // Decode lazily, because the first item usually shows that the batch writes.
    while !reader.isAtEnd {
      guard let item = try? Batch.item(from: &reader), let result = machine.read(item) else { return nil }
      results.add(result)
    }
    return results.bytes
  }

  /// The first validation error in a batch, or nil if the batch is valid.
  public func validationError(for command: [UInt8]) -> String? {
    do throws(Undecodable) {
      var reader = ByteReader(command[...])
      while !reader.isAtEnd {
        if let error = machine.validationError(for: try Batch.item(from: &reader)) { return error }
      }
      return nil
    } catch {
      return "malformed command batch: \(error.description)"
    }
  }

  /// Forwards an event to the wrapped state machine.
  public mutating func observe(_ event: ServerEvent) { machine.observe(event) }
}

extension Hashable {
  /// A fallback for a student's copy of lesson 6 whose `StateMachine` predates this requirement. If the requirement
  /// exists, the compiler prefers it.
  fileprivate var fatalErrorMessage: String? { nil }
}

/// A `Batched` state machine, or a server that contains one. `Node` limits the size of its clients' batches.
protocol TakesBatches {}

extension Batched: TakesBatches {}
extension ServiceServer: TakesBatches where Machine: TakesBatches {}
extension Durable: TakesBatches where Server: TakesBatches {}

/// The built-in key-value store, or a server that contains it. `Node` accepts Redis data commands only for these.
protocol HasKeySpace {}

extension Batched: HasKeySpace where Machine == RedisStore {}
extension ServiceServer: HasKeySpace where Machine: HasKeySpace {}
extension Durable: HasKeySpace where Server: HasKeySpace {}
extension WithoutTransfers: HasKeySpace where Inner: HasKeySpace {}

#if !WITHOUT_LESSON_8
  extension ReadingServer: TakesBatches where Machine: TakesBatches {}
  extension ReadingServer: HasKeySpace where Machine: HasKeySpace {}
#endif

/// The results of a batch. Once they approach the frame size limit, long results are replaced by empty ones.
///
/// Short results are always kept, so a write always gets its result.
private struct Results {
  private(set) var bytes: [UInt8] = []

  /// The size beyond which only short results are added.
  private static let maxLength = PeerFrame.maxLength / 2
  private static let maxShortResultLength = 32
  /// The number of commands executed at a time, before their results are added.
  static let step = 32

  mutating func add(_ result: [UInt8]) {
    let isOmitted = bytes.count >= Self.maxLength && result.count > Self.maxShortResultLength
    Batch.append(isOmitted ? [] : result, to: &bytes)
  }
}

/// A sequence of length-prefixed commands or results.
package struct Batch {
  package let items: [[UInt8]]

  package init(_ items: some Sequence<[UInt8]>) { self.items = Array(items) }

  package init(decoding bytes: [UInt8]) throws(Undecodable) {
    var reader = ByteReader(bytes[...])
    var items: [[UInt8]] = []
    while !reader.isAtEnd { items.append(try Self.item(from: &reader)) }
    self.items = items
  }

  static func item(from reader: inout ByteReader) throws(Undecodable) -> [UInt8] {
    try reader.bytes(Int(try reader.number() as UInt32))
  }

  package var bytes: [UInt8] {
    var bytes: [UInt8] = []
    bytes.reserveCapacity(items.reduce(0) { $0 + $1.count + 4 })
    for item in items { Self.append(item, to: &bytes) }
    return bytes
  }

  static func append(_ item: [UInt8], to bytes: inout [UInt8]) {
    if bytes.isEmpty { bytes.reserveCapacity(4 + item.count) }
    bytes.append(number: UInt32(item.count))
    bytes += item
  }
}
