/// Divides the process's file descriptor limit, so that one kind of connection cannot starve the other kinds or prevent
/// a snapshot from opening its files.
struct DescriptorBudget {
  /// The maximum number of Redis connections.
  let redisClients: Int
  /// The maximum number of inbound connections to the server port.
  let inboundConnections: Int
  /// The maximum number of connections to the status server.
  let statusClients: Int

  /// The budget of this process.
  static let current = DescriptorBudget(limit: Socket.limit)

  /// Reserves 64 descriptors for files and listeners. Those left after the three shares are for outbound connections.
  init(limit: Int) {
    let sockets = limit - min(64, limit / 2)
    redisClients = max(1, min(limit / 2, sockets / 8 * 5))
    inboundConnections = max(2, sockets / 4)
    statusClients = max(1, min(64, sockets / 16))
  }
}
