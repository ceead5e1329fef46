import Foundation

/// Values derived from the files in a submission's folder, so that a late submission does not cost a pass over every
/// grade and page. A value is discarded when those files or the grader's executable change.
struct ReportCache<Value: Codable> {
  private struct Record: Codable {
    let stamps: [[Int]]
    let value: Value
  }

  let folder: String
  let name: String
  /// The names of the files that the value depends on.
  let files: [String]

  func read() -> Value? {
    guard !graderStamp.isEmpty, let data = FileManager.default.contents(atPath: "\(folder)/\(name)"),
      let record = try? JSONDecoder().decode(Record.self, from: data)
    else { return nil }
    return record.stamps == stamps ? record.value : nil
  }

  /// A failure only costs time, so it is ignored.
  func write(_ value: Value) {
    let record = Record(stamps: stamps, value: value)
    try? JSONEncoder().encode(record).write(to: URL(filePath: "\(folder)/\(name)"), options: .atomic)
  }

  private var stamps: [[Int]] { [graderStamp] + files.map { stamp(of: "\(folder)/\($0)") } }
}

private let graderStamp = stamp(of: Bundle.main.executablePath ?? "")

/// A file's inode, size and change time; empty if it does not exist.
private func stamp(of path: String) -> [Int] {
  var status = stat()
  guard stat(path, &status) == 0 else { return [] }
  #if canImport(Darwin)
    let time = status.st_ctimespec
  #else
    let time = status.st_ctim
  #endif
  return [Int(truncatingIfNeeded: status.st_ino), Int(status.st_size), time.tv_sec, time.tv_nsec]
}
