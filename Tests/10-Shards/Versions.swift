import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Simulator
import Testing
import Vocabulary

/// Tests that versions protect against repeated and delayed requests, with scripted requests.
///
/// The helpers in Cluster+Script.swift act on shard 1, which contains the key "a", and `at:` is a group's number. A
/// move has three *steps*: freeze, install and delete. The rule `.handoff` requires a shard to keep its exact contents
/// when it moves, and `.oneMap` allows only one map per version.
@Suite("Versions")
struct Versions {
  @Test("A delayed install does not revive a shard that has moved away", .graded("lesson 10"))
  func lateInstall() {
    lab.examine(servers: 3) { cluster in
      try cluster.install(version: 1, at: 1)
      try cluster.append("1", as: callID(1, 1), at: 1)
      try cluster.transfer(from: 1, to: 2, version: 2)
      try cluster.append("2", as: callID(1, 2), at: 2)
      try cluster.send(.install(shard: 1, version: 1, contents: []), toGroup: 1)
      try cluster.expectWrongGroup(at: 1, "The shard has moved to group 2, and the first install has arrived again")
    }
  }

  @Test("A repeated step is confirmed, and undoes no write", .graded("lesson 10"))
  func repeated() {
    lab.examine(servers: 3) { cluster in
      try cluster.install(version: 1, at: 1)
      try cluster.append("x", as: callID(1, 1), at: 1)
      let contents = try cluster.freeze(version: 2, at: 1)
      try cluster.install(contents, version: 2, at: 2)
      try cluster.append("y", as: callID(1, 2), at: 2)
      try cluster.expectValue("xy", at: 2, .handoff, "The shard has moved, and has executed an append")

      try cluster.transfer(from: 1, to: 2, version: 2)
      try cluster.expectValue("xy", at: 2, .linearizability, "The install was repeated after a write")
      try cluster.delete(version: 2, at: 1)
      // A repeated freeze of the deleted shard must still let the move continue.
      try cluster.expectMoved(version: 2, at: 1)
    }
  }

  @Test(
    "While a shard leaves and returns twice, any earlier request can arrive again without harm", .graded("lesson 10"))
  func everyRequest() {
    lab.examine(servers: 3) { cluster in
      var sentRequests: [(request: ShardRequest, group: Int)] = [(.install(shard: 1, version: 1, contents: []), 1)]
      var value = ""

      // Checks that repeating any earlier request neither discards nor revives the shard.
      func repeatAllRequests(owner: Int?) throws {
        if let owner {
          try cluster.append("\(sentRequests.count)", as: callID(1, sentRequests.count), at: owner)
          value += "\(sentRequests.count)"
          try cluster.expectValue(value, at: owner, .handoff, "The shard's owner has executed an append")
        }
        for id in 1...2 where id != owner { try cluster.expectWrongGroup(at: id, "The group does not own the shard") }

        for (request, id) in sentRequests {
          try cluster.runOnCopy { cluster in
            let slotBefore = try cluster.slots(of: id)[1]
            try cluster.send(request, toGroup: id)
            let slotAfter = try cluster.slots(of: id)[1]
            let situation = "`\(describe(request))` has arrived at group \(id) again"
            try require(
              slotAfter.state != .absent || slotBefore.state == .absent, .safety(.handoff),
              "\(situation). Expected the slot to stay \(slotBefore.state), but the group has discarded the shard.",
              advice: "In which state, and for which version, may a slot discard its contents?")
            if id == owner { return try cluster.expectValue(value, at: id, .handoff, situation) }
            try cluster.expectWrongGroup(at: id, situation)
          }
        }

        // One old request may also change a slot so that it accepts another one, so send them all in both orders.
        for (request, id) in sentRequests.reversed() + sentRequests { try cluster.send(request, toGroup: id) }
        for id in 1...2 where id != owner { try cluster.expectWrongGroup(at: id, "All requests have arrived again") }
      }

      try cluster.install(version: 1, at: 1)
      for (version, source, destination) in [(2, 1, 2), (3, 2, 1), (5, 1, 2), (6, 2, 1)] {
        try repeatAllRequests(owner: source)
        let contents = try cluster.freeze(version: version, at: source)
        sentRequests.append((.freeze(shard: 1, version: version), source))
        try repeatAllRequests(owner: nil)
        try cluster.install(cluster.freeze(version: version, at: source), version: version, at: destination)
        sentRequests.append((.install(shard: 1, version: version, contents: contents), destination))
        try repeatAllRequests(owner: destination)
        try cluster.delete(version: version, at: source)
        sentRequests.append((.delete(shard: 1, version: version), source))
      }
      try cluster.expectValue(value, at: 1, .handoff, "The shard has moved four times")
    }
  }

  @Test(
    "A slot replies to every step, in every state and with every version, as the protocol says", .graded("lesson 10"))
  func replies() {
    lab.enforcing(.shardReplies).examine(servers: 2) { cluster in
      func expect(_ status: SlotStatus, _ replies: [[ShardReply?]]) throws {
        for (version, row) in zip((status.version - 1)..., replies) {
          let steps: [ShardRequest] = [
            .install(shard: 1, version: version, contents: []), .freeze(shard: 1, version: version),
            .delete(shard: 1, version: version),
          ]
          for case (let step, let reply?) in zip(steps, row) {
            let situation = "The slot is \(status.state) at version \(status.version)"
            try cluster.expect(step, at: 1, reply, .convention(.shardReplies), situation)
            let actual = try cluster.slots(of: 1)[1]
            try require(
              actual == status, .convention(.shardReplies),
              """
              \(situation). Expected it to stay so after "\(describe(step))", but it reports that it is \
              \(actual.state) at version \(actual.version).
              """, advice: "A repeated, stale or rejected step must leave the slot unchanged.")
          }
        }
      }

      // The rows are an earlier, the same and a later version, and the columns are install, freeze and delete.
      // `.rejected` means that no correct client would send the step in this state, and `.moved` that the frozen shard
      // was since deleted. Other tests cover the steps that are nil here.
      let stale: [ShardReply?] = [.stale, .stale, .stale]
      try cluster.install(version: 2, at: 1)
      try expect(SlotStatus(.serving, version: 2), [stale, [.ok, .rejected, .rejected], [.rejected, nil, .rejected]])
      try cluster.freeze(version: 4, at: 1)
      try expect(SlotStatus(.frozen, version: 4), [stale, [.rejected, nil, nil], [.rejected, .rejected, .rejected]])
      try cluster.delete(version: 4, at: 1)
      try expect(SlotStatus(.absent, version: 4), [stale, [.rejected, .moved, .ok], [nil, .rejected, .rejected]])
    }
  }

  @Test(
    "The directory accepts one map per version and per call, and finishes only the version that is named",
    .graded("lesson 10"))
  func directory() {
    lab.examine(servers: 1) { cluster in
      let first = shardMap(version: 1, owners: "111111111111")
      let second = shardMap(version: 2, owners: "111111222222")
      let rival = shardMap(version: 2, owners: "333333111111")
      func expectMaps(current: ShardMap, pending: ShardMap?, _ situation: String) throws {
        let maps = ShardReply.maps(DirectoryMaps(current: current, pending: pending))
        try cluster.expect(.query, at: directoryGroup, maps, .safety(.oneMap), situation)
      }

      // Register issues a caller number, Begin makes a map pending, and Finish makes it current.
      let callers = try (1...4).map { _ in try cluster.register() }
      try require(
        callers[0] != callers[1], .safety(.exactlyOnce), "Two clients were given the same caller number.",
        advice: "Each Register must return a higher number than all earlier ones.")

      try cluster.expect(.begin(first, callID(1, 1)), at: directoryGroup, .version(1))
      try cluster.expect(
        .begin(second, callID(2, 1)), at: directoryGroup, .conflict, .safety(.oneMap), "Map 1 is pending")
      try cluster.expect(
        .begin(first, callID(2, 1)), at: directoryGroup, .conflict, .safety(.exactlyOnce), "Another call began this map"
      )
      try expectMaps(current: ShardMap(), pending: first, "Nobody has finished map 1")

      try cluster.finishMap(1)
      try cluster.expect(
        .begin(second, callID(2, 1)), at: directoryGroup, .version(2), .progress(.oneMap), "The call had a conflict")
      try cluster.expect(
        .begin(rival, callID(1, 2)), at: directoryGroup, .conflict, .safety(.oneMap), "Map 2 is pending")
      try cluster.expectRepeatedBegin(of: second, as: callID(2, 1), "Map 2 is pending")
      try cluster.finishMap(1)
      try expectMaps(current: first, pending: second, "Map 1 was finished a second time")

      try cluster.finishMap(2)
      try cluster.expectRepeatedBegin(of: second, as: callID(2, 1), "Map 2 is current")
      try cluster.send(.begin(rival, callID(3, 1)), toGroup: directoryGroup)
      try cluster.send(.begin(shardMap(version: 3, owners: "222222222222"), callID(2, 1)), toGroup: directoryGroup)
      try cluster.finishMap(1)
      try expectMaps(
        current: second, pending: nil, "Version 2 was proposed again, and call 2.1 has already created a map")

      // No correct client skips a version. These requests come last, so that accepting one hides no unsafe behavior.
      let third = shardMap(version: 3, owners: "222222222222")
      let fourth = shardMap(version: 4, owners: "111111111111")
      try cluster.expect(
        .begin(fourth, callID(4, 1)), at: directoryGroup, .conflict, .convention(.oneMap), "Version 3 does not exist")
      try cluster.expect(.begin(third, callID(4, 1)), at: directoryGroup, .version(3))
      try cluster.expect(.finish(version: 4), at: directoryGroup, .rejected, .convention(.shardReplies))
      let unchanged = ShardReply.maps(DirectoryMaps(current: second, pending: third))
      try cluster.expect(.query, at: directoryGroup, unchanged, .convention(.oneMap), "Nobody has finished map 3")
    }
  }
}
