import Vocabulary

#if !WITHOUT_LESSON_8
  import Reads
#endif

extension Node {
  /// Ends a server's leases before it handles a reply from a follower whose promise might not outlast them.
  ///
  /// A leader derives its leases from its own election timeout, but each follower is sticky for its own, and only the
  /// host can compare the two. Ending a lease early is always safe: reads then use ReadIndex.
  func checkLeases(of hosted: HostedServer<Server>, against follower: ServerID) {
    // Only `raft` runs a lab in open form, and it never enables leases.
    #if !WITHOUT_LESSON_8 && !OPEN_LESSON_8
      guard configuration.settings.reads.mode == .lease else { return }
      let own = configuration.settings.election.minimumTimeout
      let reported = network.electionTimeout(of: follower)
      if let reported, reported.nanoseconds >= own.nanoseconds {
        leaseBlockers.remove(follower)
        return
      }
      for timer in [Timer.firstLease, .secondLease] { hosted.effects.add(hosted.server.timerFired(timer)) }
      guard leaseBlockers.insert(follower).inserted else { return }
      let timeout = reported.map { "only \(Int($0 / .milliseconds(1))) ms" } ?? "unknown"
      log(
        "\(configuration.id) falls back from leases to ReadIndex, because its election timeout is "
          + "\(Int(own / .milliseconds(1))) ms and \(follower)'s is \(timeout)")
    #endif
  }
}
