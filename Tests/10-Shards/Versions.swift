import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Simulator
import Testing
import Vocabulary

/// Tests that versions fence off repeated and delayed requests, with scripted requests.
@Suite("Versions")
struct Versions {
  @Test("A delayed install does not revive a shard that has moved away", .graded("lesson 10"))
  func lateInstall() {
    lab.examine(servers: 3) { cluster in
      try cluster.install(version: 1, at: 1)
      try cluster.append("1", as: call(1, 1), at: 1)
      try cluster.transfer(from: 1, to: 2, version: 2)
      try cluster.append("2", as: call(1, 2), at: 2)
      try cluster.ask(.install(shard: 1, version: 1, contents: []), at: 1)
      try cluster.expectWrongGroup(at: 1, "The shard has moved to group 2, and the first install has arrived again")
    }
  }

  @Test("A repeated step is confirmed, and undoes no write", .graded("lesson 10"))
  func repeated() {
    lab.examine(servers: 3) { cluster in
      try cluster.install(version: 1, at: 1)
      try cluster.append("x", as: call(1, 1), at: 1)
      let contents = try cluster.freeze(version: 2, at: 1)
      try cluster.install(contents, version: 2, at: 2)
      try cluster.append("y", as: call(1, 2), at: 2)
      try cluster.expectValue("xy", at: 2, .handoff, "The shard has moved, and has executed an append")
      try cluster.transfer(from: 1, to: 2, version: 2)
      try cluster.expectValue("xy", at: 2, .linearizability, "The install was repeated after a write")
      try cluster.delete(version: 2, at: 1)
      try cluster.expectMoved(version: 2, at: 1)
    }
  }

  @Test(
    "While a shard leaves and returns twice, any earlier request can arrive again without harm", .graded("lesson 10"))
  func everyRequest() {
    lab.examine(servers: 3) { cluster in
      var sent: [(request: ShardRequest, group: Int)] = [(.install(shard: 1, version: 1, contents: []), 1)]
      var value = ""
      func repeatAll(owner: Int?) throws {
        if let owner {
          try cluster.append("\(sent.count)", as: call(1, sent.count), at: owner)
          value += "\(sent.count)"
          try cluster.expectValue(value, at: owner, .handoff, "The shard's owner has executed an append")
        }
        for id in 1...2 where id != owner { try cluster.expectWrongGroup(at: id, "The group does not own the shard") }
        for (request, id) in sent {
          try cluster.branch { cluster in
            let before = try cluster.slots(of: id)[1]
            try cluster.ask(request, at: id)
            let after = try cluster.slots(of: id)[1]
            let situation = "`\(words.describe(request))` has arrived at group \(id) again"
            try require(
              after.state != .absent || before.state == .absent, .safety(.handoff),
              "\(situation). Expected the slot to stay \(before.state), but the group has discarded the shard.",
              advice: "In which state, and for which version, may a slot discard its contents?")
            if id == owner { return try cluster.expectValue(value, at: id, .handoff, situation) }
            try cluster.expectWrongGroup(at: id, situation)
          }
        }
        // An old request may also weaken a slot's defenses against another one.
        for (request, id) in sent.reversed() + sent { try cluster.ask(request, at: id) }
        for id in 1...2 where id != owner { try cluster.expectWrongGroup(at: id, "All requests have arrived again") }
      }
      try cluster.install(version: 1, at: 1)
      for (version, source, destination) in [(2, 1, 2), (3, 2, 1), (5, 1, 2), (6, 2, 1)] {
        try repeatAll(owner: source)
        let contents = try cluster.freeze(version: version, at: source)
        sent.append((.freeze(shard: 1, version: version), source))
        try repeatAll(owner: nil)
        try cluster.install(cluster.freeze(version: version, at: source), version: version, at: destination)
        sent.append((.install(shard: 1, version: version, contents: contents), destination))
        try repeatAll(owner: destination)
        try cluster.delete(version: version, at: source)
        sent.append((.delete(shard: 1, version: version), source))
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
              \(situation). Expected it to stay so after "\(words.describe(step))", but it reports that it is \
              \(actual.state) at version \(actual.version).
              """, advice: "A repeated, stale or rejected step must leave the slot unchanged.")
          }
        }
      }
      // The rows are an earlier, the same and a later version. Other tests cover the steps that are nil here.
      let stale: [ShardReply?] = [.stale, .stale, .stale]
      try cluster.install(version: 2, at: 1)
      useForeignInput("steps of a move that are out of place")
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
      let (first, second, rival) = (map(1, "111111111111"), map(2, "111111222222"), map(2, "333333111111"))
      func expect(_ current: ShardMap, _ pending: ShardMap?, _ situation: String) throws {
        let maps = ShardReply.maps(DirectoryMaps(current: current, pending: pending))
        try cluster.expect(.query, at: 0, maps, .safety(.oneMap), situation)
      }
      let callers = try (1...4).map { _ in try cluster.register() }
      try require(
        callers[0] != callers[1], .safety(.exactlyOnce), "Two clients were given the same caller number.",
        advice: "Each Register must return a higher number than all earlier ones.")
      try cluster.expect(.begin(first, call(1, 1)), at: 0, .version(1))
      try cluster.expect(.begin(second, call(2, 1)), at: 0, .conflict, .safety(.oneMap), "Map 1 is pending")
      try cluster.expect(
        .begin(first, call(2, 1)), at: 0, .conflict, .safety(.exactlyOnce), "Another call began this map")
      try expect(ShardMap(), first, "Nobody has finished map 1")
      try cluster.finishMap(1)
      try cluster.expect(.begin(second, call(2, 1)), at: 0, .version(2), .progress(.oneMap), "The call had a conflict")
      try cluster.expect(.begin(rival, call(1, 2)), at: 0, .conflict, .safety(.oneMap), "Map 2 is pending")
      try cluster.expectRepeatedBegin(of: second, as: call(2, 1), "Map 2 is pending")
      try cluster.finishMap(1)
      try expect(first, second, "Map 1 was finished a second time")
      try cluster.finishMap(2)
      try cluster.expectRepeatedBegin(of: second, as: call(2, 1), "Map 2 is current")
      try cluster.ask(.begin(rival, call(3, 1)), at: 0)
      try cluster.ask(.begin(map(3, "222222222222"), call(2, 1)), at: 0)
      try cluster.finishMap(1)
      try expect(second, nil, "Version 2 was proposed again, and call 2.1 has already created a map")
      // No mover skips a version. These requests come last, so that accepting one hides no unsafe behavior.
      let (third, fourth) = (map(3, "222222222222"), map(4, "111111111111"))
      useForeignInput("a map that skips a version")
      try cluster.expect(.begin(fourth, call(4, 1)), at: 0, .conflict, .convention(.oneMap), "Version 3 does not exist")
      try cluster.expect(.begin(third, call(4, 1)), at: 0, .version(3))
      try cluster.expect(.finish(version: 4), at: 0, .rejected, .convention(.shardReplies))
      let unchanged = ShardReply.maps(DirectoryMaps(current: second, pending: third))
      try cluster.expect(.query, at: 0, unchanged, .convention(.oneMap), "Nobody has finished map 3")
    }
  }
}
