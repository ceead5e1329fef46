import Simulator
import Vocabulary

/// The sides of a network partition: the groups of servers that can communicate.
package struct PartitionSides {
  private var groups: [ServerSet] = []

  package init(of servers: ServerSet, in network: Network) {
    for id in servers {
      let near = groups.filter { group in group.contains { network.joins($0, id) } }
      groups.removeAll { near.contains($0) }
      groups.append(near.reduce([id]) { $0.union($1) })
    }
    groups.sort { $0.min()?.number ?? 0 < $1.min()?.number ?? 0 }
  }

  /// The letter of a server's side; empty if there is only one side.
  package func mark(of id: ServerID) -> String {
    guard groups.count > 1, let place = groups.firstIndex(where: { $0.contains(id) }) else { return "" }
    return Self.letter(place)
  }

  /// The letter of the side that a client reaches; empty if it reaches all sides, or none.
  package func mark(of id: ClientID, _ servers: ServerSet, _ network: Network) -> String {
    let reached = groups.indices.filter { place in groups[place].contains { network.joins(id, $0) } }
    guard reached.count == 1, groups.count > 1 else { return "" }
    return Self.letter(reached[0])
  }

  private static func letter(_ place: Int) -> String {
    String(UnicodeScalar(UInt8(ascii: "a") + UInt8(place % 26)))
  }
}

extension Network {
  /// Whether messages are delivered in both directions.
  fileprivate func joins(_ one: ServerID, _ other: ServerID) -> Bool {
    !self[one, other].isCut && !self[other, one].isCut
  }

  /// Whether requests and responses are delivered.
  fileprivate func joins(_ client: ClientID, _ server: ServerID) -> Bool {
    !self[requestsOf: client, to: server].isCut && !self[responsesOf: server, to: client].isCut
  }
}
