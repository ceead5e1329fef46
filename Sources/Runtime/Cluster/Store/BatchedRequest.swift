import Bytes

/// The commands of several Redis clients as one command of the store: one request, one log entry and one response.
///
/// The clients share a budget. Once it is spent, a client's commands stop at the first one that is not cheap, and the
/// rest go with a later call. So large reads neither fail nor hold up the small commands of other clients.
struct BatchedRequest: Hashable {
  /// Consecutive commands of one client.
  struct Pipeline: Hashable {
    /// The version of the Redis protocol in which the client wants its replies.
    var version = 2
    var commands: [KeyCommand]
  }

  /// What came of a pipeline.
  struct Result: Equatable {
    /// How many of its commands were executed. The others have had no effect.
    let executed: Int
    /// Their replies, as the client receives them.
    let replies: ArraySlice<UInt8>
  }

  let pipelines: [Pipeline]

  /// The first byte of a call, which says whether all its commands only read.
  static let readMark: UInt8 = 0xFC, writeMark: UInt8 = 0xFD
  /// The cost (`CommandBudget`) from which on only cheap commands begin: of a whole call, and of one pipeline.
  private static let callBudget = 1 << 20, pipelineBudget = 1 << 18

  private var isRead: Bool { pipelines.allSatisfy { $0.commands.allSatisfy(\.isRead) } }

  /// Executes the call. The result has, for each pipeline, the count of executed commands and a `Batch` item of replies.
  func execute(on keys: inout KeySpace) -> [UInt8] {
    var (bytes, callCost) = ([UInt8](), 0)
    for pipeline in pipelines {
      let start = bytes.count
      bytes.append(number: 0 as UInt64)
      var (executed, cost): (UInt32, Int) = (0, 0)
      for command in pipeline.commands {
        guard (callCost + cost < Self.callBudget && cost < Self.pipelineBudget) || keys.isCheap(command) else { break }
        var budget = CommandBudget()
        let reply = keys.execute(command, within: &budget)
        // A long reply would otherwise be moved several times while it grows.
        let size = CommandBudget.maxReplySize - budget.bytes
        if size > bytes.capacity { bytes.reserveCapacity(bytes.count + size + size / 8) }
        reply.encode(version: pipeline.version, into: &bytes)
        (executed, cost) = (executed + 1, cost + budget.cost)
      }
      callCost += cost
      bytes.replace(number: executed, at: start)
      bytes.replace(number: UInt32(bytes.count - start - 8), at: start + 4)
    }
    return bytes
  }

  /// Reads what `execute` has returned.
  static func results(in bytes: [UInt8]) throws(Undecodable) -> [Result] {
    var (reader, results) = (ByteReader(bytes[...]), [Result]())
    while !reader.isAtEnd {
      let (executed, length): (UInt32, UInt32) = (try reader.number(), try reader.number())
      results.append(Result(executed: Int(executed), replies: try reader.slice(Int(length))))
    }
    return results
  }
}

// A call as bytes: its mark, and for each pipeline the version, the count of commands, and the commands.

extension BatchedRequest {
  var bytes: [UInt8] {
    var bytes = [isRead ? Self.readMark : Self.writeMark]
    bytes.reserveCapacity(64 * pipelines.count)
    for pipeline in pipelines {
      bytes.append(UInt8(pipeline.version))
      bytes.append(number: UInt32(pipeline.commands.count))
      for command in pipeline.commands { command.encode(into: &bytes) }
    }
    return bytes
  }

  init(decoding bytes: [UInt8]) throws(Undecodable) {
    var (reader, pipelines) = (ByteReader(bytes[...]), [Pipeline]())
    let mark = try reader.byte()
    pipelines.reserveCapacity(min(bytes.count / 32, 64))
    while !reader.isAtEnd {
      var pipeline = Pipeline(version: Int(try reader.byte()), commands: [])
      for _ in 0..<(try reader.number() as UInt32) { pipeline.commands.append(try KeyCommand(from: &reader)) }
      pipelines.append(pipeline)
    }
    self.pipelines = pipelines
    guard mark == Self.writeMark || isRead else { throw Undecodable("a call that is marked as a read writes") }
  }
}
