import Vocabulary

/// The files of an in-memory disk.
///
/// A server has only one or two files, so a linear search is faster than hashing the name on every write.
struct MemoryFiles: Hashable, Sendable {
  private struct File: Hashable {
    var name: String
    var bytes: [UInt8] = []
  }

  private var list: [File]
  /// The empty storage of a large file that was replaced. The next new file reuses it instead of growing step by step.
  private var spare: [UInt8] = []

  /// Creates the files from their names and contents.
  init(_ files: [String: [UInt8]]) {
    list = files.sorted { $0.key < $1.key }.map { File(name: $0.key, bytes: $0.value) }
  }

  /// The contents of all files, keyed by name.
  var byName: [String: [UInt8]] {
    list.reduce(into: [:]) { $0[$1.name] = $1.bytes }
  }

  /// Modifies the contents of a file, creating the file if necessary.
  mutating func change(_ name: String, _ change: (inout [UInt8]) -> Void) {
    change(&list[index(for: name)].bytes)
  }

  /// Applies a change.
  mutating func perform(_ write: DiskWrite) {
    switch write {
    case .bytes(let bytes, let name, let offset): list[index(for: name)].bytes.write(bytes, at: offset)
    case .cut(let name, let length):
      guard let index = index(of: name), list[index].bytes.count > length else { return }
      list[index].bytes.removeLast(list[index].bytes.count - length)
    case .rename(let name, let other):
      guard name != other, let index = index(of: name) else { return }
      var file = list.remove(at: index)
      file.name = other
      if let old = self.index(of: other) {
        spare = list.remove(at: old).bytes
        spare.removeAll(keepingCapacity: spare.count >= 1 << 20)
      }
      list.append(file)
    case .remove(let name): list.removeAll { $0.name == name }
    }
  }

  private func index(of name: String) -> Int? { list.firstIndex { $0.name == name } }

  private mutating func index(for name: String) -> Int {
    if let index = index(of: name) { return index }
    list.append(File(name: name, bytes: spare))
    spare = []
    return list.count - 1
  }
}

extension [UInt8] {
  fileprivate mutating func write(_ bytes: [UInt8], at offset: Int) {
    guard offset != count, !bytes.isEmpty else { return append(contentsOf: bytes) }
    let end = offset + bytes.count
    if count < end { append(contentsOf: repeatElement(0, count: end - count)) }
    replaceSubrange(offset..<end, with: bytes)
  }
}
