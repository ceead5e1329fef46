import Console
import Foundation

/// Maps the coverage counters of an instrumented test program to the functions that they belong to.
package struct CounterMap: Sendable {
  /// A function or closure as `llvm-cov export` reports it.
  struct Record: Decodable {
    /// Its first counter plus one; see `ExecutionCounts` in LabSuite. That counter counts the calls.
    let count: Int
    let filenames: [String]
    /// Each region starts with its first line and column, and its last line and column.
    let regions: [[Int]]

    fileprivate var start: [Int] { Array(regions[0][0..<2]) }
    fileprivate var end: [Int] { Array(regions[0][2..<4]) }
  }

  /// The function or closure that has consecutive counters from `first` on.
  private struct Owner {
    let first: Int
    let function: SourceFunction?
  }

  private let owners: [Owner]

  /// Creates the map from the records of `llvm-cov`. `read` returns the text of a source file.
  init(_ records: [Record], read: (String) -> String?) {
    let valid = records.filter { $0.count > 0 && !$0.filenames.isEmpty && $0.regions.first?.count ?? 0 >= 4 }
    var owners: [Owner] = []
    for (path, records) in Dictionary(grouping: valid, by: { $0.filenames[0] }) {
      let text = read(path) ?? ""
      let lines = text.lines
      let declarations = Declaration.all(in: text)
      var outer: (end: [Int], function: SourceFunction?)?
      for record in records.sorted(by: { $0.start.lexicographicallyPrecedes($1.start) }) {
        if outer?.end.lexicographicallyPrecedes(record.end) != false {
          let body = record.start[0]...max(record.start[0], record.end[0])
          outer = (record.end, SourceFunction(body: body, among: declarations, in: lines, at: path))
        }
        owners.append(Owner(first: record.count - 1, function: outer?.function))
      }
    }
    self.owners = owners.sorted { $0.first < $1.first }
  }

  /// Returns the function that a counter belongs to.
  package func function(of counter: Int) -> SourceFunction? { owner(of: counter)?.function }

  var functions: Set<SourceFunction> { Set(owners.compactMap(\.function)) }

  /// Returns the function that contains a frame of a backtrace, whose path is relative to `folder`.
  package func function(at frame: CallStack.StackFrame, in folder: URL) -> SourceFunction? {
    owners.compactMap(\.function).first {
      ($0.line...$0.lastLine).contains(frame.line) && $0.path(in: folder) == frame.path
    }
  }

  /// Returns the function that is stuck in a loop, given the counters that are still increasing. It keeps running
  /// without being called again, unlike the functions that the loop calls.
  package func loopingFunction(spinning: [Int]) -> SourceFunction? {
    let increasing = Set(spinning)
    return spinning.lazy.compactMap(owner).first { !increasing.contains($0.first) }?.function
  }

  private func owner(of counter: Int) -> Owner? { owners[..<owners.partitioningIndex { $0.first > counter }].last }
}

extension CounterMap {
  private struct Export: Decodable {
    struct Object: Decodable {
      let functions: [Record]
    }

    let data: [Object]
  }

  /// Reads the map of a test program with the toolchain's coverage tools. Nil if they fail.
  init?(profile: URL, program: URL, toolchain: Toolchain) throws {
    let merged = profile.deletingPathExtension().appendingPathExtension("profdata")
    guard FileManager.default.fileExists(atPath: profile.path),
      try ChildProcess.output(of: toolchain.program("llvm-profdata"), ["merge", profile.path, "-o", merged.path])
        != nil,
      let json = try ChildProcess.output(
        of: toolchain.program("llvm-cov"), ["export", "-skip-expansions", "-instr-profile", merged.path, program.path]),
      let export = try? JSONDecoder().decode(Export.self, from: Data(json.utf8))
    else { return nil }
    self.init(export.data.flatMap(\.functions)) { try? String(contentsOfFile: $0, encoding: .utf8) }
  }
}
