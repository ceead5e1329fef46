import Reads

/// Stands in for the state machine in lessons 6 and 8, which would run a whole batch in one event.
///
/// `TypedExecutor` has already replaced each command with its result. A batch of queries is returned unanswered, for
/// `TypedServer` to answer once lesson 8 has confirmed the read.
struct Passthrough: ReadableMachine {
  /// Marks unanswered queries. Results begin with a length, which is never this large.
  private static let queryPrefix = [UInt8](repeating: 0xFF, count: 4)

  init() {}
  init(serialized bytes: [UInt8]) {}
  var serialized: [UInt8] { [] }

  func apply(_ results: [[UInt8]]) -> [[UInt8]] { results }

  func read(_ command: [UInt8]) -> [UInt8]? { Self.isQuery(command) ? Self.queryPrefix + command : nil }

  static func isQuery(_ command: [UInt8]) -> Bool { command.first == CallBatch.Kind.queries.rawValue }

  /// The batch of queries in a result of `read`, or nil for a result of `apply`.
  static func queries(in result: [UInt8]) -> [UInt8]? {
    result.starts(with: queryPrefix) ? Array(result.dropFirst(queryPrefix.count)) : nil
  }
}
