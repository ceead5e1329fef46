import Vocabulary

/// One write. It identifies its call, so that any server can respond to the writer.
struct Record: Hashable, Sendable {
  let writer: ClientID
  let call: UInt64
  let data: [UInt8]
}

extension Record {
  /// The record as a log entry: the writer and the call as big-endian 64-bit numbers, followed by the data.
  var entry: Entry {
    let header = [UInt64(writer.number), call].flatMap { withUnsafeBytes(of: $0.bigEndian, Array.init) }
    return Entry(term: .only, .command(header + data))
  }

  /// Decodes the record that another server forwarded.
  init?(_ request: AppendEntries) {
    guard case .command(let bytes)? = request.entries.first?.content else { return nil }
    func number(at offset: Int) -> UInt64 { bytes[offset..<offset + 8].reduce(0) { $0 << 8 | UInt64($1) } }
    self.init(writer: ClientID(Int(number(at: 0))), call: number(at: 8), data: Array(bytes[16...]))
  }
}

/// An append-only log that accepts records in any order. It has no gaps, and never replaces a record.
struct RecordLog: Hashable, Sendable {
  private(set) var records: [Record] = []
  /// The records that arrived before their predecessors.
  private var early: [Index: Record] = [:]

  var lastIndex: Index { Index(UInt64(records.count)) }

  subscript(index: Index) -> Record { records[index.intValue - 1] }

  /// Returns the concatenated data of the records through `index`.
  func data(through index: Index) -> [UInt8] { records.prefix(index.intValue).flatMap(\.data) }

  /// Adds a record unless its index is taken, and returns the indexes by which the log grew.
  mutating func insert(_ record: Record, at index: Index) -> Range<Index> {
    let start = lastIndex.next
    if index >= start, early[index] == nil { early[index] = record }
    while let next = early.removeValue(forKey: lastIndex.next) { records.append(next) }
    return start..<lastIndex.next
  }
}
