import Vocabulary

// Logs the changes of state from which an operator reconstructs an incident.

extension Node {
  /// A server's name in log lines, including its group if there are several.
  func name(of hosted: HostedServer<Server>) -> String {
    configuration.groups > 1 ? "\(configuration.id) of group \(hosted.group)" : "\(configuration.id)"
  }

  func logConnections() {
    func report(_ event: String, _ peers: ServerSet) {
      for id in peers { log("\(configuration.id) \(event) \(id)", topic: .connection(id)) }
    }
    let connected = network.connected
    let silent = network.silent
    report("is getting no replies from", silent.subtracting(loggedPeers.silent))
    report("is getting replies again from", loggedPeers.silent.subtracting(silent).intersection(connected))
    report("lost its connection to", loggedPeers.connected.subtracting(connected))
    report("connected to", connected.subtracting(loggedPeers.connected))
    for id in connected.subtracting(loggedPeers.connected) {
      loggedFailures[id] = nil
      for hosted in servers { hosted.snapshots.sent[id] = nil }
    }
    loggedPeers = (connected, silent)
  }

  /// Why the latest connection to a peer failed, with its resolved addresses.
  func connectionFailure(of id: ServerID) -> String? {
    guard let peer = network.peers[id], let failure = peer.failure else { return nil }
    let name = failure.contains("at \(peer.address):") ? "" : " (\(peer.address.description.printable))"
    return "\(configuration.id) has no connection to \(id)\(name) \(failure)"
  }

  /// Logs each cause of a failed connection once, and warns once about each address that works only within one machine.
  func logConnectionProblems() {
    for (id, peer) in network.peers {
      if let failure = connectionFailure(of: id), loggedFailures[id, default: []].insert(failure).inserted {
        log(failure, topic: .connectionFailure(id))
      }
      guard let address = peer.socketAddress, !checkedAddresses.contains(id) else { continue }
      checkedAddresses.insert(id)
      let own = network.listener.localAddress
      if let warning = configuration.wildcardWarning(for: id, at: peer.address) { log(warning) }
      guard own.isLoopback, !address.isLoopback, !address.isWildcard else { continue }
      log(
        "warning: \(configuration.id) is listening on the loopback address \(own), so \(id) at \(address) cannot reach "
          + "it from another machine; set \(configuration.optionNames.listen) to an external address or to "
          + "0.0.0.0:\(own.port)")
    }
  }

  /// Logs the start of a transfer, but not the retransmissions of its first chunk.
  func logTransfer(of chunk: InstallSnapshot, by hosted: HostedServer<Server>, to id: ServerID) {
    let last = chunk.snapshot.last
    guard network.connected.contains(id), hosted.snapshots.sent.updateValue(last, forKey: id) != last else { return }
    log("\(name(of: hosted)) is sending \(id) its snapshot through \(last.longDescription)", topic: .transfer(id))
  }

  func logRole(of hosted: HostedServer<Server>) {
    guard let (status, former) = hosted.takeRoleChange() else { return }
    if status.isLeader || former == .leader {
      log("\(name(of: hosted)) is \(status.role) in term \(status.term)")
    } else if let leader = status.role.followed {
      log("\(name(of: hosted)) follows \(leader) in term \(status.term)", topic: .leader)
    } else if let leader = former?.followed {
      log("\(name(of: hosted)) lost its leader \(leader), and knows none in term \(status.term)", topic: .leader)
    }
  }

  func logSnapshot(of hosted: HostedServer<Server>, isInstalled: Bool) {
    guard let snapshot = hosted.server.persistent.snapshot, let start = hosted.snapshots.jobTime?.start else { return }
    log(
      "\(name(of: hosted)) \(isInstalled ? "installed" : "took") a snapshot through \(snapshot.last.longDescription) "
        + "(\(snapshot.data.count) bytes, \(Int((configuration.now() - start) / .milliseconds(1))) ms)",
      topic: isInstalled ? .transfer(configuration.id) : .snapshot)
  }

  /// Reports a slow job whenever its age has doubled. Nothing else reveals a hung sync on the background thread.
  func logSlowSnapshot(of hosted: HostedServer<Server>, at now: MonotonicInstant) {
    guard hosted.snapshots.job != nil, let (start, limit) = hosted.snapshots.jobTime, now - start >= limit else {
      return
    }
    hosted.snapshots.jobTime?.limit = (now - start) * 2
    let activity = "\(hosted.snapshots.status) a snapshot for \((now - start).components.seconds) s"
    log("warning: \(name(of: hosted)) has been \(activity)", topic: .slowSnapshot)
  }
}
