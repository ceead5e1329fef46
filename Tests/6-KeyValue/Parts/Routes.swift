import Checkers
import KeyValue
import LabSuite
import Testing
import Vocabulary

/// Component tests for `RouteTable`, which chooses the server for a client's next attempt. In one *round*, it tries
/// each server at most once. A *leader hint* is the server that a redirect names.
@Suite("Routes")
struct Routes {
  private func expect(_ found: ServerID?, _ expected: ServerID?, _ context: String) throws {
    try require(
      found == expected, .convention(.routes),
      """
      Expected the next server to be \(expected?.description ?? "none") \(context), but got \
      \(found?.description ?? "none").
      """)
  }

  @Test(
    "The route table picks the leader if it is known, and otherwise the next server in order", .graded("thesis §6.2"))
  func order() {
    lab.inspect {
      var routes = RouteTable([1, 2, 3])
      try expect(routes.nextServer(after: nil), 1, "in a new route table")
      try expect(routes.nextServer(after: 1), 2, "after S1")
      try expect(routes.nextServer(after: 3), 1, "after S3")
      routes.foundLeader(3)
      try expect(routes.nextServer(after: 1), 3, "when S3 is the leader")
    }
  }

  @Test("A server that times out is tried after all others, even if it was the leader", .graded("thesis §6.2"))
  func rounds() {
    lab.inspect {
      var routes = RouteTable([1, 2, 3])
      routes.timedOut(1)
      try expect(routes.nextServer(after: 1), 2, "after S1 timed out")
      routes.foundLeader(3)
      try expect(routes.nextServer(after: 2), 3, "when S3 is the leader")
      try expect(routes.nextServer(after: 3), 3, "when S3 is the leader and was tried last")
      routes.timedOut(3)
      try expect(routes.nextServer(after: 3), 1, "after the leader S3 timed out")
      routes.timedOut(1)
      try expect(routes.nextServer(after: 3), 2, "after S1 and S3 timed out")
      routes.timedOut(2)
      try require(
        routes.nextServer(after: 2) != nil, .convention(.routes),
        "Expected a new round to begin after every server was tried, but `nextServer` returned nil."
      )
    }
  }

  @Test("Leader hints are followed, but no server is tried twice in a round", .graded("thesis §6.2"))
  func circles() {
    lab.inspect {
      var routes = RouteTable([1, 2, 3, 4])
      let hints: [ServerID: ServerID] = [1: 3, 3: 1, 2: 3, 4: 4]
      for round in 1...3 {
        var tried: [ServerID] = []
        var roundContinues = true
        while roundContinues, tried.count < 20, let server = routes.nextServer(after: tried.last) {
          tried.append(server)
          roundContinues = routes.redirected(by: server, to: hints[server])
        }
        try require(
          tried == [1, 3, 4, 2], .convention(.routes),
          """
          Expected round \(round) to try [S1, S3, S4, S2], but it tried \(tried). S1 and S2 redirect to S3, S3 to S1, \
          and S4 to itself.
          """)
      }

      routes.foundLeader(1)
      routes.timedOut(3)
      try require(
        routes.redirected(by: 1, to: 3), .convention(.routes),
        "Expected `redirected` to return true while S2 and S4 are untried, but it returned false."
      )
      try expect(routes.nextServer(after: 1), 2, "when S1 redirects to S3 after S3 timed out")
    }
  }

  @Test("A leader hint can point to a previously unknown server", .graded("thesis §6.2"))
  func unknownServers() {
    lab.inspect {
      var routes = RouteTable([1])
      try require(
        routes.redirected(by: 1, to: 5), .convention(.routes),
        "Expected `redirected` to return true for a hint to the untried server S5, but it returned false.")
      try expect(routes.nextServer(after: 1), 5, "after S1 redirected to S5")
      routes.timedOut(5)
      try expect(routes.nextServer(after: 5), 1, "after S1 and S5 were tried")
    }
  }

  @Test("A leader that has stepped down is no longer tried first", .graded("thesis §6.2"))
  func deposed() {
    lab.inspect {
      var routes = RouteTable([1, 2, 3])
      routes.foundLeader(1)
      _ = routes.redirected(by: 1, to: nil)
      try expect(routes.nextServer(after: 1), 2, "after the former leader S1 responded \"not leader\"")
    }
  }

  @Test("The route table uses the members from the latest configuration", .graded("§6"))
  func members() {
    lab.inspect {
      var routes = RouteTable([1])
      routes.update(members: [1, 2, 3], asOf: .zero)
      try require(
        routes.members == [1, 2, 3], .convention(.routes),
        """
        Expected the route table to adopt the members {S1, S2, S3}, but its members are \(routes.members). Servers \
        with no configuration entry in their logs report their initial members at index 0.
        """)

      routes.update(members: [3, 4, 5], asOf: 10)
      routes.update(members: [1, 2, 3], asOf: 4)
      routes.update(members: [], asOf: 99)
      try require(
        routes.members == [3, 4, 5], .convention(.routes),
        "Expected the members from index 10, {S3, S4, S5}, but found \(routes.members).")
      try expect(routes.nextServer(after: 5), 3, "after S5")

      routes.update(members: [4, 5, 6], asOf: 10)
      routes.update(members: [4, 5, 6], asOf: 12)
      try require(
        routes.members == [4, 5, 6], .convention(.routes),
        "Expected the members from index 12, {S4, S5, S6}, but found \(routes.members).")
    }
  }

  /// Gives the table a newer list of members.
  private func update(_ routes: inout RouteTable, members: ServerSet, asOf index: Index) {
    routes.update(members: members, asOf: index)
    checkSetup(
      routes.members == members,
      "Expected the members \(members) after `update` with that list at index \(index), but found \(routes.members).")
  }

  @Test("Former members are tried if no member responds", .graded("§6"))
  func formerMembers() {
    lab.inspect {
      var routes = RouteTable([1, 2, 3])
      update(&routes, members: [4, 5, 6], asOf: 12)
      for id in tracked([4, 5, 6] as [ServerID]) { routes.timedOut(id) }
      let fallback = routes.nextServer(after: 6)
      try require(
        fallback.map { $0.number <= 3 } == true, .convention(.routes),
        """
        Expected the next server to be S1, S2 or S3 after every member timed out, but got \
        \(fallback?.description ?? "none").
        """)

      routes.foundLeader(6)
      update(&routes, members: [7], asOf: 13)
      var tried: ServerSet = []
      var last = ServerID(7)
      for _ in 1...7 {
        routes.timedOut(last)
        last = routes.nextServer(after: last) ?? last
        tried.insert(last)
      }
      try require(
        tried.isSuperset(of: [1, 2, 3, 4, 5, 6]), .convention(.routes),
        "Expected every former member to be tried after the only member, S7, timed out, but only \(tried) were.")

      try ExhaustiveChecks.routes()
    } whileOpen: {
      // While some of the lab's holes are still unfilled, check the calls that do not depend on them.
      try ExhaustiveChecks.routes()
    }
  }
}
