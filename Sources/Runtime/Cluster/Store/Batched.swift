import Bytes
import KeyValue
import Reads
import Vocabulary

/// A state machine whose commands are lists of commands of another one.
///
/// What a client has sent in one go takes one entry of the log and one response, and takes effect at one moment.
public struct Batched<Machine: ReadableMachine>: ReadableMachine {
  private var machine: Machine

  /// The state before the first command.
  public init() { machine = Machine() }

  /// The state of the state machine inside.
  public init(serialized bytes: [UInt8]) throws(Undecodable) { machine = try Machine(serialized: bytes) }

  /// The state of the state machine inside.
  public var serialized: [UInt8] { machine.serialized }

  /// Executes the commands of each list. Bytes that are no list are executed as an empty one.
  public mutating func apply(_ commands: [[UInt8]]) -> [[UInt8]] {
    commands.map { command in
      var results = Results()
      var rest = ((try? Batch(decoding: command))?.items ?? [])[...]
      while !rest.isEmpty {
        for result in machine.apply(Array(rest.prefix(Results.step))) { results.add(result) }
        rest = rest.dropFirst(Results.step)
      }
      return results.bytes
    }
  }

  /// The results, if all commands of a list only read.
  public func read(_ command: [UInt8]) -> [UInt8]? {
    var results = Results()
    var reader = ByteReader(command[...])
    // Usually the first item tells. So the list is read item by item, and not decoded as a whole.
    while !reader.isAtEnd {
      guard let item = try? Batch.item(from: &reader), let result = machine.read(item) else { return nil }
      results.add(result)
    }
    return results.bytes
  }

  /// The first validation error of a command in the list.
  public func validationError(for command: [UInt8]) -> String? {
    do throws(Undecodable) {
      var reader = ByteReader(command[...])
      while !reader.isAtEnd {
        if let error = machine.validationError(for: try Batch.item(from: &reader)) { return error }
      }
      return nil
    } catch {
      return "the bytes are no list of commands: \(error.description)"
    }
  }

  /// Hands an event on.
  public mutating func observe(_ event: ServerEvent) { machine.observe(event) }
}

/// The results of a list of commands. If they are too long for a frame, values are missing: an empty result stands for
/// each of them.
///
/// Short results are always kept, so a command that changes something is always answered.
private struct Results {
  private(set) var bytes: [UInt8] = []

  /// From so many bytes on only short results are added.
  private static let longest = PeerFrame.longest / 2
  private static let shortResult = 32
  /// So many commands are executed before their results are added.
  static let step = 32

  mutating func add(_ result: [UInt8]) {
    let isMissing = bytes.count >= Self.longest && result.count > Self.shortResult
    Batch.append(isMissing ? [] : result, to: &bytes)
  }
}

/// Commands, or their results, in a row of bytes: each after its length.
struct Batch {
  let items: [[UInt8]]

  init(_ items: some Sequence<[UInt8]>) { self.items = Array(items) }

  init(decoding bytes: [UInt8]) throws(Undecodable) {
    var reader = ByteReader(bytes[...])
    var items: [[UInt8]] = []
    while !reader.isAtEnd { items.append(try Self.item(from: &reader)) }
    self.items = items
  }

  static func item(from reader: inout ByteReader) throws(Undecodable) -> [UInt8] {
    try reader.bytes(Int(try reader.number() as UInt32))
  }

  var bytes: [UInt8] {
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
