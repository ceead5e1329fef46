import Vocabulary

/// What can go wrong around the servers, on request.
extension World {
  /// Cuts the links between the two sides, in both directions.
  public mutating func partition(_ side: ServerSet, from other: ServerSet) {
    coverage[.partition] += 1
    network.partition(side, from: other)
    note("the network is partitioned between \(side) and \(other)")
  }

  /// Cuts all links of a server, in both directions.
  public mutating func isolate(_ id: ServerID) {
    partition([id], from: servers.subtracting([id]))
  }

  /// Makes all cut links of a server work again, in both directions.
  public mutating func reconnect(_ id: ServerID) {
    let others = servers.subtracting([id])
    network.mend(from: [id], to: others)
    network.mend(from: others, to: [id])
    note("\(id) is reconnected to \(others)")
  }

  /// Cuts the links from `senders` to `receivers`, in that direction only.
  public mutating func cut(from senders: ServerSet, to receivers: ServerSet) {
    coverage[.partition] += 1
    network.cut(from: senders, to: receivers)
    note("messages from \(senders) to \(receivers) are blocked")
  }

  /// Makes the cut links from `senders` to `receivers` work again, in that direction only.
  public mutating func mend(from senders: ServerSet, to receivers: ServerSet) {
    network.mend(from: senders, to: receivers)
    note("messages from \(senders) to \(receivers) are delivered again")
  }

  /// Pauses a server: it handles nothing, and its clock goes on.
  public mutating func pause(_ id: ServerID, for duration: Duration) {
    guard machines[id.position].isUp else { return }
    coverage[.pause] += 1
    trace?.add(.paused(id), at: now)
    stall(id, for: duration)
  }

  /// Sets how long a second takes on a server's clock, from the next start of a timer on: at 2, two seconds.
  public mutating func setClockRate(_ rate: Double, of id: ServerID) {
    machines[id.position].clockRate = rate
    note("\(id)'s timers take \(rate) times as long")
  }

  /// Sets how long a server's state machine takes for an entry. Meanwhile the server goes on, and further entries wait.
  public mutating func setApplyTime(_ time: ClosedRange<Duration>, of id: ServerID) {
    machines[id.position].applier.time = time
    note("\(id)'s state machine takes \(time) per entry")
  }

  /// Sets how many bytes the snapshots of a server's state machine have at least.
  public mutating func setSnapshotSize(_ bytes: Int, of id: ServerID) {
    machines[id.position].applier.setSnapshotSize(bytes)
  }

  /// Puts another disk into the machine of a server that is down.
  public mutating func setDisk(_ image: DiskImage, of id: ServerID) {
    machines[id.position].disk = MemoryDisk(image)
  }

  /// Sets what a server's disk can do to it.
  public mutating func setDiskFaults(_ faults: MemoryDisk.Faults, of id: ServerID) {
    machines[id.position].disk.faults = faults
  }

  /// Makes the links, the clocks and the disks work as at the beginning. Servers that are down stay down.
  public mutating func heal() {
    network.heal()
    for place in machines.indices {
      machines[place].clockRate = 1
      machines[place].applier.time = .zero ... .zero
      machines[place].disk.faults = MemoryDisk.Faults()
      machines[place].effectsBeforeCrash = nil
    }
    note("all faults are healed")
  }
}
