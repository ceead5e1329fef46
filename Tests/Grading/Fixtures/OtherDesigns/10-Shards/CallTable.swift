import Bytes
import ShardProtocol

/// A duplicate table: the last executed call of up to `CallID.maxCallers` callers, with its reply.
struct CallTable: Hashable, Sendable {
  private struct Record: Hashable, Sendable {
    let sequence: Int
    let reply: ShardReply
  }

  private var records: [Int: Record] = [:]
  /// The highest caller number that has been forgotten, or 0. Every caller in `records` is above it.
  private var forgotten = 0

  /// Returns the reply to a call that must not be executed, or nil if the call is new.
  func reply(to call: CallID) -> ShardReply? {
    guard call.caller > forgotten else { return .expired }
    guard let last = records[call.caller], call.sequence <= last.sequence else { return nil }
    return call.sequence == last.sequence ? last.reply : .stale
  }

  /// Records the reply to a new call. If the table overflows, it forgets the lowest caller, which may be this one.
  mutating func record(_ reply: ShardReply, for call: CallID) {
    records[call.caller] = Record(sequence: call.sequence, reply: reply)
    guard records.count > CallID.maxCallers, let lowest = records.keys.min() else { return }
    records[lowest] = nil
    forgotten = lowest
  }
}

extension CallTable: ShardValue {
  func encode(into bytes: inout [UInt8]) {
    bytes.append(integer: forgotten)
    bytes.append(integer: records.count)
    for (caller, record) in records.sorted(by: { $0.key < $1.key }) {
      CallID(caller: caller, sequence: record.sequence).encode(into: &bytes)
      record.reply.encode(into: &bytes)
    }
  }

  init(from reader: inout ByteReader) throws(Undecodable) {
    forgotten = try reader.integer()
    let count = try reader.integer()
    guard count <= CallID.maxCallers else { throw Undecodable("a duplicate table has \(count) callers") }
    for _ in 0..<count {
      let call = try CallID(from: &reader)
      guard call.caller > forgotten else { throw Undecodable("caller \(call.caller) is both known and forgotten") }
      records[call.caller] = Record(sequence: call.sequence, reply: try ShardReply(from: &reader))
    }
  }
}
