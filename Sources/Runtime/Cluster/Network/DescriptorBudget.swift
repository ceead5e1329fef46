/// How a process divides the file descriptors that the system allows it, so that no kind of connection can use up
/// those of another kind, or those that a snapshot needs.
struct DescriptorBudget {
  /// Connections of Redis clients.
  let redisClients: Int
  /// Connections that others make to the port for servers.
  let arrivals: Int
  /// Connections to the status server.
  let statusClients: Int

  /// The budget of this process.
  static let current = DescriptorBudget(limit: Socket.limit)

  /// Files and listeners have 64 descriptors. What the three shares leave is for connections to other servers.
  init(limit: Int) {
    let sockets = limit - min(64, limit / 2)
    redisClients = max(1, min(limit / 2, sockets / 8 * 5))
    arrivals = max(2, sockets / 4)
    statusClients = max(1, min(64, sockets / 16))
  }
}
