import Vocabulary

// Access to the local server, for a program that runs its own work between two calls to `turn`.

extension Node {
  /// Returns a copy of a group's server. Its state machine may lag behind the cluster, even if it is the leader.
  ///
  /// - Precondition: the process hosts the group.
  public func server(inGroup group: Int = 0) -> Server { servers[group].server }

  /// Gives `body` read access to the first group's server. The parameter is `inout` only to avoid a copy.
  package func withServer<Result>(_ body: (inout Server) -> Result) -> Result { body(&servers[0].server) }

  /// Appends a command to a group's log if the local server is the leader of `term`. The next `turn` writes and
  /// replicates the entry. The proposal is refused while the server is far beyond its limits on space.
  ///
  /// - Precondition: the process hosts the group.
  public func propose(_ command: [UInt8], expecting term: Term, inGroup group: Int = 0) -> Proposal {
    guard servers[group].admission.shortage.level < .overfull else { return .refused(leader: nil) }
    let (answer, effects) = servers[group].server.propose(command, expecting: term)
    servers[group].effects.add(effects)
    return answer
  }
}
