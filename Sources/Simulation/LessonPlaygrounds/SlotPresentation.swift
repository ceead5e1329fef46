// What the playground of lesson 10 shows of the shard that its buttons use.
//
// No request reveals the contents of a frozen slot without changing it, so this file decodes a snapshot. If a server
// has an encoding of its own, only the slot's state and the value of a serving slot are shown.

#if LESSON_10
  import Bytes
  import KeyValue
  import ShardProtocol
  import ShardRules
  import Simulator
  import StoreHistory
  import Vocabulary

  extension Service {
    /// The state of a shard's slot, the value of the playground's key, and the shard's duplicate table.
    func marks(ofShard shard: Int) -> [Presentation.Mark] {
      guard status.commitIndex > .zero, case .slots(let slots)? = peek(.status), slots.indices.contains(shard) else {
        return []
      }
      let state =
        switch slots[shard].state {
        case .serving: "serving"
        case .frozen: "frozen"
        case .absent: "absent"
        }
      let slot = Presentation.Mark.field(label: "shard \(shard)", text: state)
      var reader = ByteReader((stateMachineSnapshot?.data ?? [])[...])
      if let (store, calls) = try? reader.contents(ofShard: shard) {
        return [slot, store.mark, .field(label: "duplicate table", text: calls.joined(separator: "; "))]
      }
      guard case .result(let result)? = peek(.get(shard: shard, command: Store.read)) else {
        return slots[shard].state == .frozen ? [slot, Store.mark(ofResult: [])] : [slot]
      }
      return [slot, Store.mark(ofResult: result)]
    }
  }

  extension ByteReader {
    /// Reads a server's snapshot up to a shard's slot.
    fileprivate mutating func contents(ofShard shard: Int) throws(Undecodable) -> (store: Store, calls: [String]) {
      _ = try (sessions(), DirectoryMaps(from: &self), integer(), duplicateTable())
      var bytes: [UInt8] = []
      for _ in 0...shard { (_, bytes) = try (SlotStatus(from: &self), block()) }
      guard !bytes.isEmpty else { return (Store(), []) }
      var reader = ByteReader(bytes[...])
      let calls = try reader.duplicateTable()
      return (try Store(serialized: reader.remainder()), calls)
    }

    /// Reads a duplicate table, and describes each caller's last write.
    private mutating func duplicateTable() throws(Undecodable) -> [String] {
      let (_, count) = try (integer(), integer())
      var calls: [String] = []
      for _ in 0..<count {
        let (call, reply) = try (CallID(from: &self), ShardReply(from: &self))
        if case .result(let result) = reply { calls.append("call \(call): \(StoreText.result(result))") }
      }
      return calls
    }
  }
#endif
