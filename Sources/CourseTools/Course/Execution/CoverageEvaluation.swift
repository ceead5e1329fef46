import Console
import Foundation

/// Turns the counters of a run's events into the code that each event executed.
///
/// Running `llvm-cov` once per event would be slow. Functions have independent counters, so one invocation evaluates
/// one set of counts for every function, and most functions have only a few distinct sets in a whole run.
package struct CoverageEvaluation {
  /// Bounds the time that a long run takes. A violation is at the end of its run.
  package static let maxEvents = 1000

  /// The counts of one function and its closures in one event.
  private struct Sample: Hashable {
    let function: SourceFunction
    let counts: [Int: Int]
  }

  private let program: InstrumentedProgram
  private let checkout: Checkout
  private let sources: TokenizedFiles
  /// Maps each accessor of a property to the last one, whose lines include the others, and a function to itself.
  private var declarations: [SourceFunction: SourceFunction] = [:]
  private let origin: (SourceFunction) -> SourceFunction.Origin

  package init(
    of program: InstrumentedProgram, in checkout: Checkout, origin: @escaping (SourceFunction) -> SourceFunction.Origin
  ) {
    self.program = program
    self.checkout = checkout
    self.origin = origin
    sources = TokenizedFiles(in: checkout)
    for accessors in Dictionary(grouping: program.map.functions, by: { "\($0.path):\($0.line)" }).values {
      for accessor in accessors { declarations[accessor] = accessors.max { $0.lastLine < $1.lastLine } }
    }
  }

  /// Returns the code that the last `maxEvents` events of a recording executed.
  package func executedCode(in recording: CounterRecording) throws -> ExecutedCode {
    let events = try recording.events(last: Self.maxEvents).map { (line: $0.line, samples: samples(of: $0)) }
    let skipped = try skippedTokens(in: Set(events.flatMap(\.samples)))
    var code = ExecutedCode(of: recording.text)
    var functions: [SourceFunction: Int] = [:]
    var paths: [Sample: Int] = [:]
    for sample in events.flatMap(\.samples) where paths[sample] == nil {
      let function = try functions[sample.function] ?? add(sample.function, to: &code)
      functions[sample.function] = function
      paths[sample] = code.paths.indexAfterAdding(ExecutedCode.Path(function: function, skipped: skipped[sample] ?? []))
    }
    code.events = events.map { ExecutedCode.Event(line: $0.line, paths: $0.samples.compactMap { paths[$0] }) }
    return code
  }

  /// Splits an event's counts by function, in the order of the source.
  private func samples(of event: CounterRecording.Event) -> [Sample] {
    var counts: [SourceFunction: [Int: Int]] = [:]
    for (counter, count) in event.counts {
      if let function = program.map.function(of: counter).flatMap({ declarations[$0] }) {
        counts[function, default: [:]][counter] = count
      }
    }
    return counts.map(Sample.init).sorted {
      ($0.function.path, $0.function.lastLine) < ($1.function.path, $1.function.lastLine)
    }
  }

  private func add(_ function: SourceFunction, to code: inout ExecutedCode) throws -> Int {
    let source = try source(of: function)
    let file = ExecutedCode.File(path: function.path(in: checkout.root), checksum: source.checksum)
    let name = [source.typeName(atLine: function.line), function.name].compactMap(\.self).joined(separator: ".")
    return code.functions.indexAfterAdding(
      ExecutedCode.Function(
        file: code.files.indexAfterAdding(file), name: name, tokens: source.tokens(of: function),
        origin: origin(function)))
  }

  /// Returns the tokens of each sample's function that did not run, counted from the function's first.
  private func skippedTokens(in samples: Set<Sample>) throws -> [Sample: [Range<Int>]] {
    var waiting = Array(Dictionary(grouping: samples, by: \.function).values)
    var skipped: [Sample: [Range<Int>]] = [:]
    while case let batch = waiting.indices.compactMap({ waiting[$0].popLast() }), !batch.isEmpty {
      let counts = batch.reduce(into: [:]) { $0.merge($1.counts, uniquingKeysWith: +) }
      let segments = try program.segments(of: Set(batch.map(\.function.path)), counts: counts)
      for sample in batch {
        guard let segments = segments[sample.function.path] else {
          throw CommandError.environment("`llvm-cov` reports no coverage for \(sample.function.path)")
        }
        skipped[sample] = try source(of: sample.function).skippedTokens(of: sample.function, segments)
      }
    }
    return skipped
  }

  private func source(of function: SourceFunction) throws -> TokenizedFile {
    guard let source = sources[function.path(in: checkout.root)] else {
      throw CommandError.environment("cannot read \(function.path)")
    }
    return source
  }
}

extension TokenizedFile {
  fileprivate func tokens(of function: SourceFunction) -> Range<Int> {
    firstToken(atLine: function.line)..<firstToken(atLine: function.lastLine + 1)
  }

  fileprivate func skippedTokens(of function: SourceFunction, _ segments: [InstrumentedProgram.Segment]) -> [Range<Int>]
  {
    let whole = tokens(of: function)
    var ranges: [Range<Int>] = []
    for (start, end) in zip(segments, segments.dropFirst())
    where start.isSkipped && end.line >= function.line && start.line <= function.lastLine {
      let inFile =
        firstToken(atLine: start.line, column: start.column)..<firstToken(atLine: end.line, column: end.column)
      let range = inFile.clamped(to: whole)
      guard !range.isEmpty else { continue }
      let continued = ranges.last?.upperBound == range.lowerBound ? ranges.removeLast() : range
      ranges.append(continued.lowerBound..<range.upperBound)
    }
    // An operator that is passed as a value, as in `bytes[...]`, is a closure that need not be called.
    ranges.removeAll { tokens[$0].allSatisfy { $0.kind == .operatorSymbol } }
    return ranges.map { $0.lowerBound - whole.lowerBound..<$0.upperBound - whole.lowerBound }
  }
}

extension Array where Element: Equatable {
  /// Returns the index of an element, which is appended unless it is already present.
  fileprivate mutating func indexAfterAdding(_ element: Element) -> Int {
    if let index = firstIndex(of: element) { return index }
    append(element)
    return count - 1
  }
}
