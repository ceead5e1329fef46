import Bytes

/// The commands of several Redis clients, combined into one store command with one log entry and one response.
///
/// The clients share a cost budget. Once it is spent, each client's pipeline stops at its first expensive command, and
/// the rest is retried in a later call. Large reads therefore neither fail nor delay other clients' small commands.
struct BatchedRequest: Hashable {
  /// Consecutive commands from one client.
  struct Pipeline: Hashable {
    /// The RESP version in which to encode the replies.
    var version = 2
    var commands: [KeyCommand]
  }

  /// The result of a pipeline.
  struct Result: Equatable {
    /// The number of commands executed. The remaining commands had no effect.
    let executed: Int
    /// The encoded replies.
    let replies: ArraySlice<UInt8>
  }

  let pipelines: [Pipeline]

  /// The first byte of a call, which indicates whether the call is read-only.
  static let readTag: UInt8 = 0xFC
  static let writeTag: UInt8 = 0xFD
  /// The cost (`CommandBudget`) beyond which only cheap commands start, per call and per pipeline.
  private static let callBudget = 1 << 20
  private static let pipelineBudget = 1 << 18

  private var isRead: Bool { pipelines.allSatisfy { $0.commands.allSatisfy(\.isRead) } }

  /// Executes the call. For each pipeline, it returns the number of executed commands and a `Batch` item of replies.
  func execute(on keys: inout KeySpace) -> [UInt8] {
    var bytes: [UInt8] = []
    var callCost = 0
    for pipeline in pipelines {
      let start = bytes.count
      bytes.append(number: 0 as UInt64)
      var executed: UInt32 = 0
      var cost = 0
      for command in pipeline.commands {
        guard (callCost + cost < Self.callBudget && cost < Self.pipelineBudget) || keys.isCheap(command) else { break }
        var budget = CommandBudget()
        let reply = keys.execute(command, within: &budget)
        // Reserve space for a long reply, and for similar ones after it, so that they are not copied repeatedly.
        let size = CommandBudget.maxReplySize - budget.bytes
        if size > bytes.capacity {
          let expected = size + min(size * (pipelines.count - 1), Self.callBudget)
          bytes.reserveCapacity(bytes.count + expected + expected / 8)
        }
        reply.encode(version: pipeline.version, into: &bytes)
        executed += 1
        cost += budget.cost
      }
      callCost += cost
      bytes.replace(number: executed, at: start)
      bytes.replace(number: UInt32(bytes.count - start - 8), at: start + 4)
    }
    return bytes
  }

  /// Decodes the output of `execute`.
  static func results(in bytes: [UInt8]) throws(Undecodable) -> [Result] {
    var reader = ByteReader(bytes[...])
    var results: [Result] = []
    while !reader.isAtEnd {
      let executed: UInt32 = try reader.number()
      let length: UInt32 = try reader.number()
      results.append(Result(executed: Int(executed), replies: try reader.slice(Int(length))))
    }
    return results
  }
}

// The encoding of a call: its tag, followed by the RESP version, command count and commands of each pipeline.

extension BatchedRequest {
  var bytes: [UInt8] {
    var bytes = [isRead ? Self.readTag : Self.writeTag]
    bytes.reserveCapacity(64 * pipelines.count)
    for pipeline in pipelines {
      bytes.append(UInt8(pipeline.version))
      bytes.append(number: UInt32(pipeline.commands.count))
      for command in pipeline.commands { command.encode(into: &bytes) }
    }
    return bytes
  }

  init(decoding bytes: [UInt8]) throws(Undecodable) {
    var reader = ByteReader(bytes[...])
    var pipelines: [Pipeline] = []
    let tag = try reader.byte()
    pipelines.reserveCapacity(min(bytes.count / 32, 64))
    while !reader.isAtEnd {
      var pipeline = Pipeline(version: Int(try reader.byte()), commands: [])
      for _ in 0..<(try reader.number() as UInt32) { pipeline.commands.append(try KeyCommand(from: &reader)) }
      pipelines.append(pipeline)
    }
    self.pipelines = pipelines
    guard tag == Self.writeTag || isRead else { throw Undecodable("a read-only call contains a write") }
  }
}
