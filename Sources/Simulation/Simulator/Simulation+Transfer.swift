import Vocabulary

/// Administrators who move the leadership.
extension Simulation where Server: LeadershipTransferring {
  /// Requests a leadership transfer from a server. Nil if it is down or paused.
  public mutating func transferLeadership(
    to target: ServerID?, at id: ServerID
  ) -> (answer: TransferAnswer, step: Step)? {
    guard world.handlesEvents(id) else { return nil }
    world.begin(.transfer(to: target), at: id)
    guard let (answer, effects) = servers[id.position]?.transferLeadership(to: target) else { return nil }
    world.note("\(id) replies to the administrator: \(answer)")
    return (answer, conclude(.transfer(to: target), at: id, asked: effects))
  }
}
