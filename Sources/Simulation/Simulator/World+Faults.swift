import Vocabulary

/// Fault injection.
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

  /// Restores all cut links of a server, in both directions.
  public mutating func reconnect(_ id: ServerID) {
    let others = servers.subtracting([id])
    network.reconnect(from: [id], to: others)
    network.reconnect(from: others, to: [id])
    note("\(id) is reconnected to \(others)")
  }

  /// Cuts the links from `senders` to `receivers`, in that direction only.
  public mutating func cut(from senders: ServerSet, to receivers: ServerSet) {
    coverage[.partition] += 1
    network.cut(from: senders, to: receivers)
    note("messages from \(senders) to \(receivers) are blocked")
  }

  /// Restores the cut links from `senders` to `receivers`, in that direction only.
  public mutating func reconnect(from senders: ServerSet, to receivers: ServerSet) {
    network.reconnect(from: senders, to: receivers)
    note("messages from \(senders) to \(receivers) are delivered again")
  }

  /// Cuts exactly the links between `side` and the other servers, and restores all other links between servers.
  package mutating func split(off side: ServerSet) {
    network.reconnect(from: servers, to: servers)
    partition(side, from: servers.subtracting(side))
  }

  /// Cuts or restores the link between two servers, in both directions.
  package mutating func setLink(between one: ServerID, and other: ServerID, isCut: Bool) {
    for (sender, receiver) in [(one, other), (other, one)] {
      if isCut {
        network.cut(from: [sender], to: [receiver])
      } else {
        network.reconnect(from: [sender], to: [receiver])
      }
    }
    note("the link between \(one) and \(other) is \(isCut ? "cut" : "restored")")
  }

  /// Makes a server crash between its next write and the sync.
  package mutating func crashBeforeSync(_ id: ServerID) {
    machines[id.position].crashesBeforeSync = true
    note("\(id) will crash before its next sync", RecordData("willCrash", [.text("server", id.description)]))
  }

  /// Pauses a server. It handles no events, but its clock keeps running.
  public mutating func pause(_ id: ServerID, for duration: Duration) {
    guard machines[id.position].isUp else { return }
    coverage[.pause] += 1
    trace?.add(.paused(id), at: now)
    stall(id, for: duration)
  }

  /// Scales the duration of the timers that a server arms from now on. At a rate of 2, they take twice as long.
  public mutating func setClockRate(_ rate: Double, of id: ServerID) {
    machines[id.position].clockRate = rate
    note("\(id)'s timers take \(rate) times as long")
  }

  /// Sets the time that a server's state machine takes per entry. Entries queue up without blocking the server.
  public mutating func setApplyTime(_ time: ClosedRange<Duration>, of id: ServerID) {
    machines[id.position].applier.time = time
    note("\(id)'s state machine takes \(time) per entry")
  }

  /// Sets the minimum size, in bytes, of the snapshots of a server's state machine.
  public mutating func setSnapshotSize(_ bytes: Int, of id: ServerID) {
    machines[id.position].applier.setSnapshotSize(bytes)
  }

  /// Replaces the disk of a server that is down.
  public mutating func setDisk(_ image: DiskImage, of id: ServerID) {
    recordScriptedDisk("the contents of \(id)'s disk")
    machines[id.position].disk = MemoryDisk(image)
  }

  /// Sets the faults of a server's disk.
  public mutating func setDiskFaults(_ faults: MemoryDisk.Faults, of id: ServerID) {
    machines[id.position].disk.faults = faults
  }

  /// Clears all link, clock, state machine and disk faults. Servers that are down stay down.
  public mutating func heal() {
    network.heal()
    for index in machines.indices {
      machines[index].clockRate = 1
      machines[index].applier.time = .zero ... .zero
      machines[index].disk.faults = MemoryDisk.Faults()
      machines[index].effectsBeforeCrash = nil
      machines[index].crashesBeforeSync = false
    }
    note("all faults are healed", RecordData("healed"))
  }
}
