import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Simulator
import Testing
import Vocabulary

/// Tests the administrator's commands.
///
/// C1 and C4 are movers. In `lab`, S1 is the directory, S2 is group 1, S3 is group 2, and so on. *Begin* is the request
/// that makes a map pending, and `.resume` is the command that completes a pending map. `expectSettled` waits for all
/// calls, and checks that exactly the current map's owners have its shards, with no write lost.
@Suite("Reconfigurations")
struct Reconfigurations {
  @Test("The data follows the map as groups join and leave", .graded("lesson 10"))
  func joinAndLeave() {
    lab.examine(servers: 3) { cluster in
      try cluster.setUp(withGroups: 1)
      try cluster.writeAllShards("x")

      let secondGroup = ShardGroup(2, servers: [3], addresses: ["10.0.0.3:7000"])
      try cluster.perform(.join(secondGroup))
      try cluster.expectSettled()
      try cluster.writeAllShards("y")

      try cluster.perform(.leave(group: 1))
      try cluster.expectSettled()
      try cluster.crash(2)
      try cluster.expectNothingLost()
      let groups = try cluster.maps().current.groups
      try require(
        groups == [secondGroup], .progress(.rebalancing), "Expected only \(secondGroup) in the map, but got \(groups).")

      // The servers of a group that has left can join again, under another number.
      try cluster.start(2)
      try cluster.awaitLeader(ofGroup: 1)
      try cluster.perform(.join(ShardGroup(7, servers: [2])))
      try cluster.expectSettled()
    }
  }

  @Test("Joins and leaves balance the shards with the fewest moves, for 1 to 13 groups", .graded("lesson 10"))
  func balance() {
    lab.enforcing(.rebalancing).examine(servers: 14) { cluster in
      try cluster.addClients()
      let joins = [5, 3, 4, 1, 2, 6, 7, 13, 12, 8, 9, 10, 11].map { AdminCommand.join(group($0)) }
      let leaves = [5, 11, 1, 13, 7, 8, 2, 3].map { AdminCommand.leave(group: $0) }
      let moves = (0..<5).map { AdminCommand.move(shard: $0, to: 12) }

      var oldMap = ShardMap()
      for command in joins + leaves + moves + [.leave(group: 4)] + moves + [.join(group(1))] {
        // Another mover runs the same command on a copy of the cluster.
        var otherMoversMap = oldMap
        try cluster.runOnCopy { cluster in
          try cluster.perform(command, by: 4)
          otherMoversMap = try cluster.maps().current
        }
        try cluster.perform(command)
        let newMap = try cluster.maps().current
        let ids = oldMap.groups.map(\.id)
        try require(
          newMap == otherMoversMap, .progress(.determinism),
          "Two movers turned \(oldMap) into \(newMap) and \(otherMoversMap) with equal commands.")

        switch command {
        case .join(let group): try newMap.expectRebalanced(from: oldMap, over: ids + [group.id])
        case .leave(let id): try newMap.expectRebalanced(from: oldMap, over: ids.filter { $0 != id })
        case .move(let shard, let id):
          try require(
            newMap.groups == oldMap.groups
              && newMap.owners == ShardMap.shards.map { $0 == shard ? id : oldMap.owners[$0] },
            .progress(.rebalancing),
            """
            Expected only shard \(shard) of \(oldMap) to go to group \(id), and the groups to stay \(ids), but got \
            \(newMap) with the groups \(newMap.groups.map(\.id)).
            """)
        case .resume: break
        }
        oldMap = newMap
      }
      try cluster.expectSettled()
    }
  }

  @Test("An impossible command, or one for an unreachable group, is refused and changes nothing", .graded("lesson 10"))
  func refusals() {
    lab.examine(servers: 5) { cluster in
      func expectRefused(_ commands: AdminCommand...) throws {
        for command in commands {
          let callIndex = cluster.submit(command)
          if case .refused = try cluster.outcome(of: callIndex) { continue }
          throw Violation(
            .progress(.rebalancing), "Expected \(cluster.describeCall(at: callIndex)) to be refused, but it was not.")
        }
      }

      try cluster.addClients()
      try expectRefused(.leave(group: 1), .move(shard: 1, to: 1))
      try cluster.perform(.resume)

      try cluster.perform(.join(group(1)))
      try cluster.crash(5)
      try expectRefused(
        .leave(group: 1), .leave(group: 2), .move(shard: 1, to: 2), .move(shard: 12, to: 1),
        .join(ShardGroup(1, servers: [3])), .join(ShardGroup(2, servers: [2])), .join(ShardGroup(2, servers: [1])),
        .join(ShardGroup(0, servers: [3])), .join(ShardGroup(2, servers: [])), .join(group(4)))

      for id in 2...3 { try cluster.perform(.join(group(id))) }
      try cluster.crash(4)
      try expectRefused(.leave(group: 1), .leave(group: 4))
      try cluster.expectSettled()
    }
  }

  @Test(
    "A group can be reached through any of its servers, even if the map does not list its leader", .graded("lesson 10"))
  func unlistedLeader() {
    replicatedLab.examine(servers: 6) { cluster in
      try cluster.addClients()
      let leader = try cluster.awaitLeader(ofGroup: 1)
      let followers = cluster.groups[1].servers.filter { $0 != leader }
      try cluster.crash(followers[0])
      // The first attempt names only a server that is down, and is refused.
      try cluster.outcome(of: cluster.submit(.join(ShardGroup(1, servers: [followers[0]]))))
      try cluster.perform(.join(ShardGroup(1, servers: ServerSet(followers))))
      try cluster.perform(.append("a", bytes("x")))
      try cluster.expectSettled()
    }
  }

  @Test(
    "While one old owner is down, the other one's shards move and are served", .graded("lesson 10"), arguments: [1, 2])
  func deadSource(dead: Int) {
    lab.examine(servers: 4) { cluster in
      try cluster.setUp(withGroups: 1, 2)
      try cluster.writeAllShards("x")

      // Group `dead` crashes as soon as the map that adds group 3 is pending.
      let callIndex = cluster.submit(.join(group(3)))
      if let response = try cluster.intercept(in: callIndex, where: { $0.reply == .version(3) }) {
        try cluster.crash(ServerID(dead + 1))
        try cluster.deliver(response)
      }
      try cluster.run(for: .seconds(30))

      let maps = try cluster.maps()
      let slots = try cluster.slots(of: 3)
      let runningGroup = 3 - dead
      // A key in each shard, in the order of the shards.
      let keys = Array("labcdefghijk")
      for shard in maps.current.shards(of: runningGroup) {
        try require(
          maps.pending?.owners[shard] != 3 || slots[shard].state == .serving, .progress(.callsComplete),
          "Expected shard \(shard) to move to group 3 within 30 seconds, although group \(dead) is down.",
          advice: "What does the mover do with the remaining moves after one group has timed out?")
        try cluster.perform(.append(String(keys[shard]), bytes("y")))
      }

      try cluster.heal()
      try cluster.expectSettled()
    }
  }

  @Test("A shard that is too large for a session's cache moves, although a response is lost", .graded("lesson 10"))
  func largeShard() {
    lab.examine(servers: 3) { cluster in
      try cluster.setUp(withGroups: 1)
      try cluster.perform(.put("a", [UInt8](repeating: 120, count: SessionLimits().resultSize + 1)))
      try cluster.perform(.join(group(2)))

      let otherGroup = 3 - (try cluster.maps().current.owners[1])
      let callIndex = cluster.submit(.move(shard: 1, to: otherGroup))
      _ = try cluster.intercept(in: callIndex) { if case .contents? = $0.reply { true } else { false } }
      try cluster.result(of: callIndex)
      try cluster.expectSettled()
    }
  }

  @Test("Commands that two movers start at once take effect one after the other", .graded("lesson 10"))
  func race() {
    lab.examine(servers: 4, seeds: 8) { cluster in
      try cluster.setUp(withGroups: 1)
      try cluster.writeAllShards("x")
      for callIndex in [cluster.submit(.join(group(2))), cluster.submit(.join(group(3)), by: 4)] {
        try cluster.result(of: callIndex)
      }

      let leaves = [cluster.submit(.leave(group: 1)), cluster.submit(.leave(group: 1), by: 4)]
      try cluster.expectSettled()
      let outcomes = try leaves.map { try cluster.outcome(of: $0) }
      try require(
        outcomes.contains { ShardReply($0) != nil }, .progress(.callsComplete),
        """
        Expected one of two concurrent commands to remove group 1, but they reported: \
        \(outcomes.map(cluster.wording.outcome).joined(separator: "; ")).
        """, advice: "Which moves does the next map need, and which reply ended each command?")

      let ids = try cluster.maps().current.groups.map(\.id)
      try require(
        ids == [2, 3], .safety(.oneMap), "Groups 2 and 3 joined, and group 1 left, but the map has \(ids).",
        advice: "Which map did each mover plan from, and what did the directory reply to its Begin?")
    }
  }

  @Test(
    "A command runs once, even if its Begin response is lost and another mover completes or reverses it",
    .graded("lesson 10"),
    arguments: [AdminCommand.resume, .leave(group: 2)])
  func lostBegin(other: AdminCommand) {
    if other == .resume {
      lab.examineAlone {
        // A mover keeps retrying whether its Begin never gets a result or always conflicts with another map.
        try expectEndlessRetries(of: .admin(.move(shard: 1, to: 2)), answering: .resultNotKept)
        try expectEndlessRetries(of: .admin(.move(shard: 1, to: 2)), answering: .done(ShardReply.conflict.bytes))
      }
    }

    lab.examine(servers: 3) { cluster in
      try cluster.setUp(withGroups: 1)
      let callIndex = cluster.submit(.join(group(2)))
      let response = try cluster.intercept(in: callIndex) { $0.reply == .version(2) }
      try require(response != nil, .progress(.callsComplete), "Expected C1's join to begin map 2, but it did not.")

      cluster.connect(1, to: [])
      try cluster.perform(other, by: 4)
      try cluster.run(for: .seconds(10))

      cluster.connect(1, to: cluster.servers)
      try cluster.expectSettled()
      let reply = try cluster.result(of: callIndex)
      try require(
        reply == .version(2), .safety(.exactlyOnce),
        """
        Expected C1 to report map 2, which it created, but \
        it reported: \(cluster.wording.outcome(CallOutcome(reply))).
        """, advice: "What did the directory reply to the repeated Begin, and which version did the mover report?")
    }
  }
}
