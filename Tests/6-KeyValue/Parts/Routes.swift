import Checkers
import KeyValue
import LabSuite
import Testing
import Vocabulary

/// What a client knows of the cluster.
@Suite("Routes")
struct Routes {
  private func expect(_ found: ServerID?, _ expected: ServerID?, _ story: String) throws {
    try require(
      found == expected, .routes,
      "\(story), the next server should be \(expected?.description ?? "none"); it is \(found?.description ?? "none").")
  }

  @Test("The leader is tried, or, if none is known, one server after the other", .graded("thesis §6.2"))
  func order() {
    lab.inspect {
      var routes = RouteTable([1, 2, 3])
      try expect(routes.nextServer(after: nil), 1, "At the beginning")
      try expect(routes.nextServer(after: 1), 2, "After S1")
      try expect(routes.nextServer(after: 3), 1, "After S3")
      routes.foundLeader(3)
      try expect(routes.nextServer(after: 1), 3, "When S3 is the leader")
    }
  }

  @Test("A server that does not respond is tried after the others, also if it led", .graded("thesis §6.2"))
  func rounds() {
    lab.inspect {
      var routes = RouteTable([1, 2, 3])
      routes.timedOut(1)
      try expect(routes.nextServer(after: 1), 2, "When S1 has timed out")
      routes.foundLeader(3)
      try expect(routes.nextServer(after: 2), 3, "When S3 is the leader")
      try expect(routes.nextServer(after: 3), 3, "When S3 is the leader, and was asked")
      routes.timedOut(3)
      try expect(routes.nextServer(after: 3), 1, "When S3, the leader, has timed out")
      routes.timedOut(1)
      try expect(routes.nextServer(after: 3), 2, "When S1 and S3 were tried")
      routes.timedOut(2)
      try require(
        routes.nextServer(after: 2) != nil, .routes, "When all servers were tried, a new round should begin; none does."
      )
    }
  }

  @Test("A hint is followed, but no server is tried twice in a round", .graded("thesis §6.2"))
  func circles() {
    lab.inspect {
      var routes = RouteTable([1, 2, 3, 4])
      let hints: [ServerID: ServerID] = [1: 3, 3: 1, 2: 3, 4: 4]
      for round in 1...3 {
        var tried: [ServerID] = []
        var goesOn = true
        while goesOn, tried.count < 20, let server = routes.nextServer(after: tried.last) {
          tried.append(server)
          goesOn = routes.redirected(by: server, to: hints[server])
        }
        try require(
          tried == [1, 3, 4, 2], .routes,
          """
          S1 names S3, S3 names S1, S2 names S3, and S4 names itself. In round \(round) the servers [S1, S3, S4, S2] \
          should be tried, each once; these are: \(tried).
          """)
      }
      routes.foundLeader(1)
      routes.timedOut(3)
      try require(
        routes.redirected(by: 1, to: 3), .routes,
        "S2 and S4 were not tried yet, so the round should go on; it does not."
      )
      try expect(routes.nextServer(after: 1), 2, "When S3 has timed out, and S1 names it")
    }
  }

  @Test("A hint can name a server that the client did not know", .graded("thesis §6.2"))
  func unknownServers() {
    lab.inspect {
      var routes = RouteTable([1])
      try require(
        routes.redirected(by: 1, to: 5), .routes, "S1 names S5, which was not tried, so the round should go on.")
      try expect(routes.nextServer(after: 1), 5, "When S1 has named S5")
      routes.timedOut(5)
      try expect(routes.nextServer(after: 5), 1, "When S1 and S5 were tried")
    }
  }

  @Test("A leader that has stepped down is not tried first any more", .graded("thesis §6.2"))
  func deposed() {
    lab.inspect {
      var routes = RouteTable([1, 2, 3])
      routes.foundLeader(1)
      _ = routes.redirected(by: 1, to: nil)
      try expect(routes.nextServer(after: 1), 2, "When S1 was the leader, and is not any more")
    }
  }

  @Test("The members are those of the latest configuration", .graded("§6"))
  func members() {
    lab.inspect {
      var routes = RouteTable([1])
      routes.update(members: [1, 2, 3], asOf: .zero)
      try require(
        routes.members == [1, 2, 3], .routes,
        """
        A client begins with S1. Servers that were started with {S1, S2, S3} have no configuration in their logs yet, \
        and name these members. The client should know them; it knows \(routes.members).
        """)
      routes.update(members: [3, 4, 5], asOf: 10)
      routes.update(members: [1, 2, 3], asOf: 4)
      routes.update(members: [], asOf: 99)
      try require(
        routes.members == [3, 4, 5], .routes,
        "The members should be {S3, S4, S5}, as of index 10; they are \(routes.members).")
      try expect(routes.nextServer(after: 5), 3, "After S5")
      routes.update(members: [4, 5, 6], asOf: 10)
      routes.update(members: [4, 5, 6], asOf: 12)
      try require(
        routes.members == [4, 5, 6], .routes,
        "The members should be {S4, S5, S6}, as of index 12; they are \(routes.members).")
    }
  }

  @Test("If no member responds, former members are tried", .graded("§6"))
  func formerMembers() {
    lab.inspect {
      var routes = RouteTable([1, 2, 3])
      routes.update(members: [4, 5, 6], asOf: 12)
      for id in noted([4, 5, 6] as [ServerID]) { routes.timedOut(id) }
      let fallback = routes.nextServer(after: 6)
      try require(
        fallback.map { $0.number <= 3 } == true, .routes,
        "When all members were tried, S1, S2 or S3 should be next; it is \(fallback?.description ?? "none").")
      routes.foundLeader(6)
      routes.update(members: [7], asOf: 13)
      var tried: ServerSet = []
      var last = ServerID(7)
      for _ in 1...7 {
        routes.timedOut(last)
        last = routes.nextServer(after: last) ?? last
        tried.insert(last)
      }
      try require(
        tried.isSuperset(of: [1, 2, 3, 4, 5, 6]), .routes,
        "S7, the only member, does not respond. All former members should be tried; these are: \(tried).")
    }
  }
}
