import Persistence
import Vocabulary

extension DiskWrite {
  /// So many bytes a device writes wholly or not at all.
  private static let sector = 512

  /// A short append to the journal, with zeros up to the end of its last sector. Any other change stays as it is.
  ///
  /// The next short appends then leave the size of the file alone, and their syncs have one thing less to write. A
  /// server that starts takes the zeros for a torn tail (lesson 3). etcd fills 64 MB so. But the sectors of one write
  /// reach the device in any order, and within the file's size a crash can leave a gap, which looks like corruption.
  var fillingSector: DiskWrite {
    guard case .bytes(let bytes, Journal.file, let offset) = self, bytes.count < Self.sector else { return self }
    let rest = (Self.sector - (offset + bytes.count) % Self.sector) % Self.sector
    return .bytes(bytes + repeatElement(0, count: rest), of: Journal.file, at: offset)
  }

  /// The change, in the files of a group. Those of the first group have the names that its server gives them.
  func inFiles(of group: GroupID) -> DiskWrite {
    guard group > 0 else { return self }
    func name(_ file: String) -> String { "\(group)-\(file)" }
    switch self {
    case .bytes(let bytes, let file, let offset): return .bytes(bytes, of: name(file), at: offset)
    case .cut(let file, let length): return .cut(name(file), to: length)
    case .rename(let file, let other): return .rename(name(file), to: name(other))
    case .remove(let file): return .remove(name(file))
    }
  }

  /// The files of a group, of all those on a disk.
  static func files(of group: GroupID, among files: [String: [UInt8]]) -> [String: [UInt8]] {
    guard group > 0 else { return files.filter { $0.key.first?.isNumber == false } }
    let prefix = "\(group)-"
    let own = files.filter { $0.key.hasPrefix(prefix) }.map { (String($0.key.dropFirst(prefix.count)), $0.value) }
    return Dictionary(uniqueKeysWithValues: own)
  }
}
