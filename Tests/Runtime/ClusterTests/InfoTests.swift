import TestTraits
import Testing
import Vocabulary

@testable import Cluster

@Suite("The INFO and CONFIG commands that Redis clients send on connecting", .deadline, .serialized, .blocking)
struct InfoTests {
  @Test("a follower reports the Redis role master in the replication section, and its Raft role in plain INFO")
  func sections() throws {
    let cluster = try TestCluster.onTestClock(of: 3)
    _ = try cluster.makeLeader(1, thenSend: "SET a 1")
    let replication = "# Replication\r\nrole:master\r\nconnected_slaves:0\r\n"
    let server = "# Server\r\nredis_version:7.0.0\r\nredis_mode:standalone\r\n"
    #expect(try cluster.reply(from: 2, to: "INFO replication") == replication)
    #expect(try cluster.reply(from: 2, to: "info SERVER") == server)
    #expect(try cluster.reply(from: 2, to: "INFO replication server") == server + "\r\n" + replication)
    for command in ["INFO", "INFO all"] {
      let fields = try cluster.reply(from: 2, to: command).split(separator: "\r\n")
      #expect(fields.filter { $0.hasPrefix("role:") } == ["role:follower"])
      #expect(fields.contains("redis_version:7.0.0"))
    }
  }

  @Test("each group counts as a database")
  func databases() throws {
    let cluster = try TestCluster.onTestClock(of: 1, groups: 4)
    let client = try cluster.connect(to: 1)
    client.send("CONFIG GET databases")
    try cluster.run(until: { client.pollReplyCount() == 3 }, "the parameter")
    #expect(client.takeReplies() == ["*2", "databases", "4"])
  }
}
