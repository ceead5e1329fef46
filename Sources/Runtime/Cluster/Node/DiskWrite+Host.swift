import Vocabulary

extension DiskWrite {
  /// The number of bytes that a device writes atomically.
  private static let sectorSize = 512

  /// The write, padded with zeros to the end of its last sector if it is a short append to the journal.
  ///
  /// The next short appends then leave the file size unchanged, which makes their syncs cheaper. Recovery treats the
  /// zeros as a torn tail (lesson 3). etcd preallocates 64 MB, but that is unsafe here: sectors reach the device in any
  /// order, so a crash could leave a gap that looks like corruption.
  var paddedToSector: DiskWrite {
    guard case .bytes(let bytes, CourseJournal.file, let offset) = self, bytes.count < Self.sectorSize else {
      return self
    }
    let padding = (Self.sectorSize - (offset + bytes.count) % Self.sectorSize) % Self.sectorSize
    return .bytes(bytes + repeatElement(0, count: padding), of: CourseJournal.file, at: offset)
  }

  /// The write, redirected to a group's files. Group 0 uses the file names without a prefix.
  func inFiles(of group: GroupID) -> DiskWrite { group > 0 ? prefixed(with: "\(group)-") : self }

  /// The write, with a prefix added to its file names.
  func prefixed(with prefix: String) -> DiskWrite {
    func name(_ file: String) -> String { prefix + file }
    switch self {
    case .bytes(let bytes, let file, let offset): return .bytes(bytes, of: name(file), at: offset)
    case .cut(let file, let length): return .cut(name(file), to: length)
    case .rename(let file, let other): return .rename(name(file), to: name(other))
    case .remove(let file): return .remove(name(file))
    }
  }

  /// Selects a group's files and removes the group prefix from their names.
  static func files(of group: GroupID, among files: [String: [UInt8]]) -> [String: [UInt8]] {
    guard group > 0 else { return files.filter { $0.key.first?.isNumber == false } }
    return self.files(withPrefix: "\(group)-", among: files)
  }

  /// Selects the files whose names have a prefix, and removes it.
  static func files(withPrefix prefix: String, among files: [String: [UInt8]]) -> [String: [UInt8]] {
    let own = files.filter { $0.key.hasPrefix(prefix) }.map { (String($0.key.dropFirst(prefix.count)), $0.value) }
    return Dictionary(uniqueKeysWithValues: own)
  }

  /// Performs the write on files in memory.
  func apply(to files: inout [String: [UInt8]]) {
    switch self {
    case .bytes(let bytes, let file, let offset):
      let growth = max(0, offset + bytes.count - (files[file]?.count ?? 0))
      files[file, default: []] += repeatElement(0, count: growth)
      files[file]?.replaceSubrange(offset..<offset + bytes.count, with: bytes)
    case .cut(let file, let length): files[file] = files[file].map { Array($0.prefix(length)) }
    case .rename(let file, let other): if let bytes = files.removeValue(forKey: file) { files[other] = bytes }
    case .remove(let file): files[file] = nil
    }
  }
}
