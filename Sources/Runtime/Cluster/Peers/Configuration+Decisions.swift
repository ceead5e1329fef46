import Vocabulary

extension Configuration {
  /// Whether these servers outnumber the others in every group of voters. The host cannot use lesson 1's `hasQuorum`,
  /// because a lab in open form does not have it.
  func canDecide(with servers: ServerSet) -> Bool {
    !voters.isEmpty && !groups.contains { $0.subtracting(servers).count >= $0.intersection(servers).count }
  }
}
