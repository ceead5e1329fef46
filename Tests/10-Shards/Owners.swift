import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Simulator
import Testing
import Vocabulary

/// Tests which group serves a shard, with scripted requests.
///
/// The helpers in Cluster+Script.swift act on shard 1, which contains the key "a", and `at:` is a group's number. The
/// rule `.handoff` requires a shard to keep its exact contents when it moves.
@Suite("Owners")
struct Owners {
  @Test("A group serves a shard only once it is installed, and serves no other shard", .graded("lesson 10"))
  func installed() {
    lab.examine(servers: 2) { cluster in
      try cluster.expectWrongGroup(at: 1, "The group has no shards")
      try cluster.install(shard: 2, version: 1, at: 1)
      try cluster.expectWrongGroup(at: 1, "The group has only shard 2")
      try cluster.install(version: 1, at: 1)
      try cluster.expectValue(nil, at: 1, .singleOwner, "The shard is new")
      try cluster.append("x", as: callID(1, 1), at: 1)
      try cluster.expectValue("x", at: 1, .linearizability, "One append was executed")
    }
  }

  @Test(
    "At each stage of a move, only a serving slot answers reads, however they bypass the log", .graded("lesson 10"),
    arguments: ReadSettings.Mode.allCases)
  func stages(mode: ReadSettings.Mode) {
    replicatedLab.examine(servers: 9, settings: Settings(reads: ReadSettings(mode: mode))) { cluster in
      func expect(owner: Int?, _ situation: String) throws {
        for id in 1...2 {
          // The cluster's invariants check that the follower's reply is not a result unless the group may serve the
          // shard.
          let reply = try cluster.send(.getA, toFollowerInGroup: id)
          guard id == owner else {
            try cluster.expectWrongGroup(at: id, situation)
            continue
          }
          try cluster.expectValue("x", at: id, .handoff, situation)
          try require(
            reply == .value("x"), reply.isRefusal ? .progress(.singleOwner) : .safety(.linearizability),
            """
            \(situation). Expected a follower of group \(id) to read "x", but \
            it answered "\(describe(reply))".
            """, advice: "A read that bypasses the log must get the same reply from the slot as one that is applied.")
        }
      }

      try cluster.install(version: 1, at: 1)
      try cluster.append("x", as: callID(1, 1), at: 1)
      try expect(owner: 1, "Group 1 has the shard")

      let contents = try cluster.freeze(version: 2, at: 1)
      try expect(owner: nil, "Group 1 has frozen the shard")

      try cluster.install(contents, version: 2, at: 2)
      try expect(owner: 2, "Group 2 has installed the shard")

      try cluster.delete(version: 2, at: 1)
      try expect(owner: 2, "Group 1 has deleted the shard")
    }
  }

  @Test(
    "A write that races with a freeze is either in the contents or turned away", .graded("lesson 10"),
    arguments: [true, false])
  func race(writeIsFirst: Bool) {
    replicatedLab.examine(servers: 9) { cluster in
      try cluster.install(version: 1, at: 1)
      let write = StoreCommand.put("a", bytes("x")).request(as: callID(1, 1))
      let freeze = ShardRequest.freeze(shard: 1, version: 2)

      // Both requests are in the leader's log before either is applied.
      let answers = try cluster.answers(to: (writeIsFirst ? [write, freeze] : [freeze, write]).map(\.bytes), at: 1)
      let reply = try cluster.reply(in: answers[writeIsFirst ? 0 : 1], to: write)

      try cluster.transfer(from: 1, to: 2, version: 2)
      try cluster.expectValue(
        reply == .done ? "x" : nil, at: 2, .handoff, "The racing write was answered \"\(describe(reply))\"")
    }
  }

  /// A request is *refused* if it fails validation, and *rejected* if the state machine declines to execute it.
  @Test("An invalid request is refused or rejected, and changes nothing", .graded("lesson 10"))
  func invalid() {
    lab.enforcing(.shardReplies).examine(servers: 2) { cluster in
      for shard in 1...2 { try cluster.install(shard: shard, version: 1, at: 1) }
      let put = StoreCommand.put("a", bytes("x")).bytes
      let requests: [(ShardRequest, String)] = [
        (.write(shard: 2, command: put, callID(1, 1)), "a write whose key is in another shard"),
        (.get(shard: 1, command: put), "a get that carries a put"),
        (.freeze(shard: 12, version: 2), "a request for shard 12"),
      ]

      for (request, description) in requests {
        let answer = try cluster.answers(to: [request.bytes], at: 1)[0]
        try cluster.expect(.getA, at: 1, .value(nil), .convention(.shardReplies), "The group received \(description)")
        if case .refused? = answer { continue }
        try cluster.conventions.require(
          answer == .done(ShardReply.rejected.bytes), .convention(.shardReplies),
          "Expected the group to refuse or reject \(description), but it did not.",
          advice: "Where is a request validated before it reaches a slot?")
      }

      try cluster.send(.install(shard: 3, version: 1, contents: [0xFF]), toGroup: 1)
      let slot = try cluster.slots(of: 1)[3]
      try cluster.conventions.require(
        slot.state == .absent, .convention(.shardReplies),
        "Expected an install with malformed contents to be rejected, but the group serves the shard.",
        advice: "What happens to an install whose contents cannot be decoded?")
    }
  }
}
