import Vocabulary

/// Leadership transfer.
extension Simulation where Server: LeadershipTransferring {
  /// Asks a server to transfer its leadership. Returns nil if the server is down or paused.
  public mutating func transferLeadership(
    to target: ServerID?, at id: ServerID
  ) -> (answer: TransferAnswer, step: Step)? {
    guard world.handlesEvents(id) else { return nil }
    world.begin(.transfer(to: target), at: id)
    guard let (answer, effects) = servers[id.position]?.transferLeadership(to: target) else { return nil }
    world.note("\(id) replies to the administrator: \(answer)", RecordData(answer, by: id))
    return (answer, completeStep(.transfer(to: target), at: id, requested: effects))
  }
}
