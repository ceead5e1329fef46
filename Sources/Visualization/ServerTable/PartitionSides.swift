import Simulator
import Vocabulary

/// The sides of a network partition: the groups of servers that can communicate.
package struct PartitionSides {
  private var groups: [ServerSet] = []

  package init(of servers: ServerSet, in network: Network) {
    for id in servers {
      let connected = groups.filter { group in group.contains { network.connects($0, id) } }
      groups.removeAll { connected.contains($0) }
      groups.append(connected.reduce([id]) { $0.union($1) })
    }
    groups.sort { $0.min()?.number ?? 0 < $1.min()?.number ?? 0 }
  }

  /// The letter of a server's side; empty if there is only one side.
  package func label(of id: ServerID) -> String {
    guard groups.count > 1, let index = groups.firstIndex(where: { $0.contains(id) }) else { return "" }
    return Self.letter(index)
  }

  /// The letter of the side that a client reaches; empty if it reaches all sides, or none.
  package func label(of id: ClientID, _ servers: ServerSet, _ network: Network) -> String {
    let reached = groups.indices.filter { index in groups[index].contains { network.connects(id, $0) } }
    guard reached.count == 1, groups.count > 1 else { return "" }
    return Self.letter(reached[0])
  }

  private static func letter(_ index: Int) -> String {
    String(UnicodeScalar(UInt8(ascii: "a") + UInt8(index % 26)))
  }
}

extension Network {
  /// Whether messages are delivered in both directions.
  fileprivate func connects(_ one: ServerID, _ other: ServerID) -> Bool {
    !self[one, other].isCut && !self[other, one].isCut
  }

  /// Whether requests and responses are delivered.
  fileprivate func connects(_ client: ClientID, _ server: ServerID) -> Bool {
    !self[requestsOf: client, to: server].isCut && !self[responsesOf: server, to: client].isCut
  }
}
