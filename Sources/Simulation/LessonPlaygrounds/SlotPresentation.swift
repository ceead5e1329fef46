// What the playground of lesson 10 shows of the shard that its buttons use.
//
// No request reveals the contents of a frozen slot without changing it, so they come from a snapshot. If a server has
// an encoding of its own, only the slot's state and the value of a serving slot are shown.

#if LESSON_10
  import KeyValue
  import ShardProtocol
  import ShardRules
  import Simulator
  import StoreHistory
  import Vocabulary

  extension Service {
    /// The state of a shard's slot, the value of the playground's key, and the shard's duplicate table.
    func marks(ofShard shard: Int, decoder: ServiceDecoder) -> [Presentation.Mark] {
      guard status.commitIndex > .zero, case .slots(let slots)? = peek(.status), slots.indices.contains(shard) else {
        return []
      }
      let slot = Presentation.Mark.field(label: "shard \(shard)", text: slots[shard].state.name)
      if let state = decoder.state(stateMachineSnapshot?.data ?? []) {
        let calls = state.clients.compactMap { $0.lastWrite(to: shard) }
        return [slot, Store.mark(in: state), .field(label: "duplicate table", text: calls.joined(separator: "; "))]
      }
      guard case .result(let result)? = peek(.get(shard: shard, command: Store.read)) else {
        return slots[shard].state == .frozen ? [slot, Store.mark(ofResult: [])] : [slot]
      }
      return [slot, Store.mark(ofResult: result)]
    }
  }

  extension ReplicaState.Client {
    /// Describes the caller's last write, if this is a row of the shard's duplicate table.
    fileprivate func lastWrite(to shard: Int) -> String? {
      guard case .caller(let caller, shard) = id, let result else { return nil }
      return "call \(CallID(caller: caller, sequence: Int(lastRequest))): \(StoreText.result(result))"
    }
  }
#endif
