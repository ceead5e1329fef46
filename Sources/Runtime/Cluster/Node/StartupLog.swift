import Vocabulary

// What a process says as it starts: each step once, in a line.

extension Array {
  /// How the servers of a process begin.
  func beginning<Server>(inNewFolder isNew: Bool) -> [String] where Element == HostedServer<Server> {
    guard count == 1 else { return ["starts the servers of \(count) groups"] }
    let (server, status) = (self[0].server, self[0].server.status)
    let snapshot = server.base == .origin ? "no snapshot" : "a snapshot up to \(server.base)"
    return [
      "starts in term \(status.term), with \(snapshot), and a log that ends at \(status.last)",
      server.configuration == .none
        ? "belongs to no cluster until it is added"
        : "has the configuration \(server.configuration), \(server.configurationSource(inNewFolder: isNew))",
    ]
  }
}

extension ProcessServer {
  /// Where the configuration comes from. A server that is alone writes the one with which it was started into its log
  /// at once.
  fileprivate func configurationSource(inNewFolder isNew: Bool) -> String {
    if isNew || configurationIndex == .zero { return "with which it was started" }
    return configurationIndex > base.index ? "from its log" : "from its snapshot"
  }
}

extension NodePlan {
  /// A warning if other machines can reach the process and it has no password.
  var exposureWarning: String? {
    let exposed = [addresses[id], redis, status].compactMap(\.self).filter { (try? $0.resolved())?.isLoopback == false }
    guard password == nil, !exposed.isEmpty else { return nil }
    return "warning: \(id) listens at \(exposed.map(\.description).joined(separator: ", ")) without a password, so "
      + "anyone on that network can connect; use --password-file, and note that there is no TLS"
  }

  /// Where the process listens, and for whom.
  var ports: String {
    var ports = ["\(addresses[id].map { "\($0)" } ?? "no port") for servers"]
    if let redis { ports.append("\(redis) for Redis clients") }
    if let status { ports.append("\(status) for browsers") }
    return ports.joined(separator: ", ")
  }
}
