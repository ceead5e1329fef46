import Bytes
import Vocabulary

/// One change to the persistent state of Figure 2.
///
/// A crash can damage only the end of an append-only file, which makes the file easy to repair. The journal therefore
/// stores changes instead of states, and even a log truncation is appended as a record.
public enum Record: Hashable, Sendable {
  /// The current term and vote. They share a record so that a crash cannot separate a vote from its term.
  case term(Term, vote: ServerID?)
  /// New entries at the end of the log. `after` is the last index of the log before the change.
  case append(ArraySlice<Entry>, after: Index)
  /// The removal of all entries after this index.
  case truncate(after: Index)
  /// The snapshot that precedes the log. This record occurs only in a rewritten journal, before any entries.
  case snapshot(Snapshot)
}

// A record is encoded as one byte for its kind, followed by its fields. Numbers are little-endian. See
// `Notes/reference/journal-format.md` for the exact layout.

extension Record {
  private enum Kind {
    static let term: UInt8 = 1, append: UInt8 = 2, truncate: UInt8 = 3, snapshot: UInt8 = 4
    static let noop: UInt8 = 0, command: UInt8 = 1, configuration: UInt8 = 2
  }

  /// An upper bound on the size of the encoded record, in bytes.
  var size: Int {
    switch self {
    case .term: 10
    case .append(let entries, _): entries.reduce(9) { $0 + $1.size }
    case .truncate: 9
    case .snapshot(let snapshot): 26 + 8 * snapshot.metadata.configuration.groups.count + snapshot.data.count
    }
  }

  /// Appends the encoded record to `bytes`.
  func encode(into bytes: inout [UInt8]) {
    switch self {
    case .term(let term, let vote):
      bytes.append(Kind.term)
      bytes.append(number: term.number)
      bytes.append(UInt8(vote?.number ?? 0))
    case .append(let entries, let index):
      bytes.append(Kind.append)
      bytes.append(number: index.number)
      for entry in entries { Self.encode(entry, into: &bytes) }
    case .truncate(let index):
      bytes.append(Kind.truncate)
      bytes.append(number: index.number)
    case .snapshot(let snapshot):
      bytes.append(Kind.snapshot)
      bytes.append(number: snapshot.last.term.number)
      bytes.append(number: snapshot.last.index.number)
      Self.encode(snapshot.metadata.configuration, into: &bytes)
      bytes += snapshot.data
    }
  }

  private static func encode(_ entry: Entry, into bytes: inout [UInt8]) {
    bytes.append(number: entry.term.number)
    switch entry.content {
    case .noop: bytes.append(Kind.noop)
    case .command(let command):
      bytes.append(Kind.command)
      bytes.append(number: UInt32(command.count))
      bytes += command
    case .configuration(let configuration):
      bytes.append(Kind.configuration)
      encode(configuration, into: &bytes)
    }
  }

  private static func encode(_ configuration: Configuration, into bytes: inout [UInt8]) {
    bytes.append(UInt8(configuration.groups.count))
    for group in configuration.groups { bytes.append(number: group.bits) }
    bytes.append(number: configuration.learners.bits)
  }

  /// Decodes a record, which must occupy all of `bytes`.
  ///
  /// The input is untrusted. Every length is checked, and memory use is at most proportional to the size of the input.
  ///
  /// - Throws: `Undecodable` if the bytes are not a valid record.
  public init(decoding bytes: ArraySlice<UInt8>) throws(Undecodable) {
    var reader = ByteReader(bytes)
    switch try reader.byte() {
    case Kind.term: self = .term(Term(try reader.number()), vote: try Self.vote(from: &reader))
    case Kind.append:
      let index = Index(try reader.number())
      var entries: [Entry] = []
      while !reader.isAtEnd { entries.append(try Self.entry(from: &reader)) }
      self = .append(entries[...], after: index)
    case Kind.truncate: self = .truncate(after: Index(try reader.number()))
    case Kind.snapshot:
      let last = LogPosition(term: Term(try reader.number()), index: Index(try reader.number()))
      let metadata = SnapshotMetadata(last: last, configuration: try Self.configuration(from: &reader))
      self = .snapshot(Snapshot(metadata, data: reader.remainder()))
    case let kind: throw Undecodable("unknown record kind \(kind)")
    }
    guard reader.isAtEnd else { throw Undecodable("unexpected bytes after the end of the record") }
  }

  /// Decodes a vote, which is stored as a server number, or as zero for no vote.
  private static func vote(from reader: inout ByteReader) throws(Undecodable) -> ServerID? {
    let number = try reader.byte()
    guard number > 0 else { return nil }
    guard let id = ServerID(exactly: Int(number)) else { throw Undecodable("invalid server number \(number)") }
    return id
  }

  private static func entry(from reader: inout ByteReader) throws(Undecodable) -> Entry {
    let term = Term(try reader.number())
    switch try reader.byte() {
    case Kind.noop: return Entry(term: term, .noop)
    case Kind.command:
      let length: UInt32 = try reader.number()
      return Entry(term: term, .command(try reader.bytes(Int(clamping: length))))
    case Kind.configuration: return Entry(term: term, .configuration(try configuration(from: &reader)))
    case let kind: throw Undecodable("unknown entry kind \(kind)")
    }
  }

  private static func configuration(from reader: inout ByteReader) throws(Undecodable) -> Configuration {
    var groups: [ServerSet] = []
    for _ in 0..<(try reader.byte()) { groups.append(ServerSet(bits: try reader.number())) }
    return Configuration(groups: groups, learners: ServerSet(bits: try reader.number()))
  }
}

extension Record: CustomStringConvertible {
  /// A short description for error messages.
  public var description: String {
    switch self {
    case .term(let term, let vote): "term \(term) with \(vote.map { "a vote for \($0)" } ?? "no vote")"
    case .append(let entries, let index): "entries with terms \(entries.map { $0.term }) after index \(index)"
    case .truncate(let index): "a truncation after index \(index)"
    case .snapshot(let snapshot): "a snapshot through \(snapshot.last)"
    }
  }
}
