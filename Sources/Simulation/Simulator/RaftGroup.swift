import Vocabulary

/// Servers that replicate one log. A simulation can have several groups, which share only the network and the clients.
public struct RaftGroup: Hashable, Sendable {
  /// All servers that may ever be members, including those that a membership change adds later.
  public let servers: ServerSet
  /// The initial configuration.
  public let configuration: Configuration
  /// The title under which the viewer and the terminal show the group, if there are several.
  public let name: String

  /// Creates a group. By default all of its servers are voters, and it is named after them.
  public init(_ servers: ServerSet, configuration: Configuration? = nil, name: String? = nil) {
    self.servers = servers
    self.configuration = configuration ?? Configuration(voters: servers)
    self.name = name ?? "Group \(servers)"
  }
}
