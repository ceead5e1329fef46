import Vocabulary

// The log lines that a process prints at startup.

extension Array {
  /// Describes the state that the servers recovered.
  func startupLines<Server>(inNewFolder isNew: Bool) -> [String] where Element == HostedServer<Server> {
    guard count == 1 else { return ["started servers for \(count) groups"] }
    let server = self[0].server
    let status = self[0].server.status
    let snapshot = server.base == .origin ? "no snapshot" : "a snapshot through \(server.base)"
    return [
      "started in term \(status.term) with \(snapshot) and a log that ends at \(status.last)",
      server.configuration == .none
        ? "is waiting to be added to a cluster"
        : "uses the configuration \(server.configuration) \(server.configurationSource(inNewFolder: isNew))",
    ]
  }
}

extension ProcessServer {
  /// Describes the source of the configuration. A new folder is a special case, because a sole voter immediately writes
  /// its initial configuration to the log.
  fileprivate func configurationSource(inNewFolder isNew: Bool) -> String {
    if isNew || configurationIndex == .zero { return "from its startup options" }
    return configurationIndex > base.index ? "from its log" : "from its snapshot"
  }
}

extension NodeConfiguration {
  /// A warning if a server's address is a wildcard, which leads each peer to its own machine.
  func wildcardWarning(for server: ServerID, at advertised: Address? = nil) -> String? {
    guard let address = advertised ?? addresses[server], address.numeric?.isWildcard == true else { return nil }
    return
      "warning: other machines cannot reach \(server) at the wildcard address \(address); give its real address in "
      + "\(optionNames.servers), and the wildcard in \(optionNames.listen)"
  }

  /// The listening addresses and their purposes.
  var ports: String {
    var ports = ["\(listeningAddress?.description ?? "no port") for peers"]
    if let advertised = addresses[id], advertised != listeningAddress { ports[0] += " (advertised as \(advertised))" }
    if let redis { ports.append("\(redis) for Redis clients") }
    if let status { ports.append("\(status) for HTTP status") }
    return ports.joined(separator: ", ")
  }
}
