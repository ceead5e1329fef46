import Persistence
import Simulator
import Vocabulary

/// Generates valid and invalid journals, and checks the result of recovering them.
struct JournalFuzzer {
  private var random: Random
  /// The valid journals that are mutated.
  private var seeds: [[UInt8]] = []
  private var counts = (accepted: 0, torn: 0, rejected: 0)

  init(seed: UInt64) {
    random = Random(seed: seed)
    seeds = (0..<64).map { _ in drawJournal() }
  }

  var summary: String {
    "Journals: \(counts.accepted) accepted, \(counts.torn) torn and repaired, \(counts.rejected) rejected"
  }

  /// Tests the next input, and returns a description of the failure, if there is one.
  mutating func tryNext() -> String? {
    let bytes = drawInput()
    if let failure = tryRecord(bytes) { return failure }
    let recovery: Recovery
    do {
      recovery = try Recovery(of: bytes)
    } catch {
      counts.rejected += 1
      return (0...bytes.count).contains(error.offset)
        ? nil : "the error's offset, \(error.offset), is outside the input"
    }
    if recovery.repair.isEmpty { counts.accepted += 1 } else { counts.torn += 1 }
    return failure(about: recovery, of: bytes)
  }

  /// Decodes a slice of the input as a bare record, which bypasses the checksum.
  private mutating func tryRecord(_ bytes: [UInt8]) -> String? {
    let start = Int(random.below(UInt64(bytes.count) + 1))
    var slice = bytes[start...].prefix(Int(random.below(80)))
    if random.chance(0.5), !slice.isEmpty { slice[start] = UInt8(random.below(6)) }
    guard case .append(let entries, _) = try? Record(decoding: slice) else { return nil }
    return entries.count <= slice.count / 9
      ? nil : "\(entries.count) entries were decoded from only \(slice.count) bytes"
  }

  /// Checks that the recovered state is no larger than the input, and survives the repair and a further write.
  private func failure(about recovery: Recovery, of bytes: [UInt8]) -> String? {
    guard recovery.state.entries.count <= bytes.count / 9 else {
      return "\(recovery.state.entries.count) entries were decoded from only \(bytes.count) bytes"
    }
    var disk = MemoryDisk(DiskImage(files: [Journal.file: bytes]))
    var journal = recovery.journal
    let next = Record.term(recovery.state.term.next, vote: 1)
    for write in recovery.repair + [journal.append([next])].compactMap(\.self) {
      guard (try? disk.perform(write)) != nil else { return "the in-memory disk rejected \(write)" }
    }
    guard let again = try? Recovery(of: disk.files()[Journal.file]) else {
      return "the repaired journal cannot be read"
    }
    return again.state.entries == recovery.state.entries && again.state.vote == 1
      ? nil : "the repaired journal has different contents"
  }

  // MARK: Inputs

  private mutating func drawInput() -> [UInt8] {
    guard !random.chance(0.05) else { return drawBytes(below: 64) }
    var bytes = seeds[Int(random.below(UInt64(seeds.count)))]
    // No checksum covers the signature, so changing it passes valid frames with unexpected records to another format's
    // reader.
    if !bytes.isEmpty, random.chance(0.3) { bytes[7] = UInt8(ascii: random.chance(0.9) ? "1" : "3") }
    for _ in 0..<random.below(4) { mutate(&bytes) }
    return bytes
  }

  private mutating func mutate(_ bytes: inout [UInt8]) {
    guard !bytes.isEmpty else { return }
    let offset = Int(random.below(UInt64(bytes.count)))
    let length = min(Int(random.below(24)), bytes.count - offset)
    switch random.below(8) {
    case 0: bytes[offset] ^= 1 << UInt8(random.below(8))
    case 1: bytes[offset] = UInt8(random.below(256))
    case 2: bytes.insert(contentsOf: drawBytes(below: 24), at: offset)
    case 3: bytes.removeSubrange(offset..<(offset + length))
    case 4: bytes.removeLast(bytes.count - offset)
    case 5: bytes += Array(repeating: 0, count: Int(random.below(40)))
    case 6: for byte in offset..<(offset + length) { bytes[byte] = 0 }
    default: bytes.insert(contentsOf: bytes[offset..<(offset + length)], at: Int(random.below(UInt64(bytes.count))))
    }
  }

  private mutating func drawBytes(below count: UInt64) -> [UInt8] {
    (0..<random.below(count)).map { _ in UInt8(random.below(256)) }
  }

  /// Generates a journal with a few records. Some contradict earlier records but have valid frames, so they reach the
  /// reader's deeper checks.
  private mutating func drawJournal() -> [UInt8] {
    guard var journal = try? Recovery(of: nil).journal else { return [] }
    var disk = MemoryDisk()
    var term: UInt64 = 1
    var last: UInt64 = 0
    for _ in 0..<random.below(8) {
      let record: Record
      switch random.below(5) {
      case 0:
        term += random.below(3)
        record = .term(Term(term), vote: ServerID(exactly: Int(random.below(65))))
      case 1:
        last -= min(last, random.below(3))
        record = .truncate(after: Index(last))
      case 2:
        last = random.chance(0.2) ? random.next() : last + random.below(9)
        record = .snapshot(drawSnapshot(through: LogPosition(term: Term(term), index: Index(last))))
        last = min(last, 1 << 62)
      default:
        let entries = (0..<random.below(4)).map { _ in drawEntry(of: Term(term)) }
        record = .append(entries[...], after: Index(last))
        last += UInt64(entries.count)
      }
      if let write = journal.append([record]) { try? disk.perform(write) }
    }
    return disk.files()[Journal.file] ?? []
  }

  private mutating func drawSnapshot(through last: LogPosition) -> Snapshot {
    let groups = (0..<random.below(3)).map { _ in ServerSet(bits: random.next()) }
    let metadata = SnapshotMetadata(last: last, configuration: Configuration(groups: groups))
    return Snapshot(metadata, data: drawBytes(below: 40))
  }

  private mutating func drawEntry(of term: Term) -> Entry {
    switch random.below(4) {
    case 0: Entry(term: term, .noop)
    case 1: Entry(term: term, .configuration(Configuration(voters: ServerSet(bits: random.next()))))
    default: Entry(term: term, .command(drawBytes(below: 20)))
    }
  }
}
