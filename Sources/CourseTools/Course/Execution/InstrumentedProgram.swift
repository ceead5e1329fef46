import Console
import Foundation

/// A program with coverage counters. It maps the counters' values to the regions of source code that ran.
///
/// Only some branches have a counter. The compiler describes the others as sums and differences, which `llvm-cov`
/// evaluates.
package struct InstrumentedProgram {
  /// A coverage segment, as `llvm-cov export` reports it. It extends from its position to the next segment.
  struct Segment: Decodable {
    let line: Int
    let column: Int
    /// Whether it is code that did not run.
    let isSkipped: Bool

    init(from decoder: any Decoder) throws {
      var values = try decoder.unkeyedContainer()
      line = try values.decode(Int.self)
      column = try values.decode(Int.self)
      let count = try values.decode(Int.self)
      let hasCount = try values.decode(Bool.self)
      let startsRegion = try values.decode(Bool.self)
      // A region without a count was not compiled, like an inactive `#if` block.
      isSkipped = hasCount ? count == 0 : startsRegion
    }
  }

  private struct Export: Decodable {
    struct File: Decodable {
      let filename: String
      let segments: [Segment]
    }

    struct Object: Decodable {
      let files: [File]
    }

    let data: [Object]
  }

  /// The lines of a profile in LLVM's text format, each with its counter's index if it is a counter's value.
  private typealias Template = [(text: Substring, counter: Int?)]

  let map: CounterMap
  private let program: URL
  private let profile: URL
  private let toolchain: Toolchain
  private var template: Template = []

  private var textProfile: URL { profile.appendingPathExtension("proftext") }

  /// - Parameter profile: a profile of the program in which each counter's value is its index plus one. Temporary
  ///   files are written next to it.
  package init(_ program: URL, profile: URL, toolchain: Toolchain) throws {
    guard let map = try CounterMap(profile: profile, program: program, toolchain: toolchain) else {
      throw CommandError.environment("cannot read the coverage counters of \(program.path)")
    }
    self.map = map
    self.program = program
    self.profile = profile
    self.toolchain = toolchain
    _ = try run("llvm-profdata", ["merge", "--text", profile.path, "-o", textProfile.path])
    template = Self.template(from: try String(contentsOf: textProfile, encoding: .utf8))
  }

  private static func template(from profile: String) -> Template {
    var template: Template = []
    var isInValues = false
    for line in profile.lines {
      let value = isInValues ? Int(line) : nil
      // A line that starts with `$` may follow the values, to give the size of a bitmap. Unless there is one, LLVM
      // mistakes the next function's mangled name for it.
      if isInValues, line.isEmpty { template.append(("$0", nil)) }
      template.append((line, value.map { $0 - 1 }))
      isInValues = value != nil || line == "# Counter Values:"
    }
    return template
  }

  /// Returns the segments of some files, by their absolute paths, when the counters have the given values.
  func segments(of files: Set<String>, counts: [Int: Int]) throws -> [String: [Segment]] {
    let indexedProfile = profile.appendingPathExtension("profdata")
    let lines = template.map { line in line.counter.map { "\(counts[$0] ?? 0)"[...] } ?? line.text }
    try Data((lines.joined(separator: "\n") + "\n").utf8).write(to: textProfile)
    _ = try run("llvm-profdata", ["merge", textProfile.path, "-o", indexedProfile.path])
    let options = ["export", "-skip-expansions", "-skip-functions", "-instr-profile", indexedProfile.path]
    let json = try run("llvm-cov", options + [program.path] + files)
    let reported = try JSONDecoder().decode(Export.self, from: Data(json.utf8)).data.flatMap(\.files)
    return Dictionary(reported.map { ($0.filename, $0.segments) }) { first, _ in first }
  }

  private func run(_ tool: String, _ arguments: [String]) throws -> String {
    guard let output = try ChildProcess.output(of: toolchain.program(tool), arguments) else {
      throw CommandError.environment("`\(tool)` cannot read the coverage counters of \(program.path)")
    }
    return output
  }
}
