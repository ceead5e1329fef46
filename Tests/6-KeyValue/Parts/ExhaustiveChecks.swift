import Checkers
import KeyValue
import LabSuite
import Vocabulary

/// Checks every short sequence of calls to this lesson's components against the reference solution's results, which are
/// recorded in `Tables/`. A `query` only reads the state, a `step` changes it, and a `call` also returns a result.
/// `depth` is the length of the longest sequence, and `unsafe` lists the wrong results that are broken rules.
enum ExhaustiveChecks {
  /// A session table, with what the check needs to know about the calls so far.
  private struct Table: Hashable {
    var sessions = Sessions()
    /// The index of the entry that opened the latest session.
    var lastIndex = Index.zero
    /// Whether a session was opened at the current log time, and may have shortened the lifetime of the others.
    var hasNewLimits = false
  }

  static func sessions() throws {
    var check = ExhaustiveCheck(depth: 5, from: [("There are no sessions, and the log time is 0", Table())])
    check.query("time") { $0.sessions.time }
    for session: Index in [1, 2, 3] {
      for number: UInt64 in [1, 2] {
        check.query("check(\(number), in: \(session))", if: { session <= $0.lastIndex }) {
          $0.sessions.check(number, in: session)
        }
      }
    }
    for seconds in 1...3 {
      // Solutions for course version 2 may apply a shorter lifetime before the time advances, which is harmless.
      let isSpecified = { (table: Table) in !table.hasNewLimits || table.sessions.time < .seconds(seconds) }
      check.step("advance(to: \(seconds) s)", if: isSpecified) { table, _ in
        table.sessions.advance(to: .seconds(seconds))
        table.hasNewLimits = false
      }
    }
    for size in 1...2 {
      let limits = SessionLimits(lifetime: .seconds(3 - size), count: size, resultSize: size)
      let text = "open(at: the next index, lifetime: \(3 - size) s, count: \(size), resultSize: \(size))"
      check.call(text, if: { $0.lastIndex < 3 }) { table, _ in
        table.lastIndex = table.lastIndex.next
        table.hasNewLimits = true
        return table.sessions.open(at: table.lastIndex, limits: limits)
      }
    }
    // `keep` records that a command was executed, and caches its result.
    for (number, session) in [(1, 1), (2, 1), (2, 2)] as [(UInt64, Index)] {
      let result = [UInt8](repeating: 7, count: Int(number))
      let isNotDuplicate = { (table: Table) in [.new, .expired].contains(table.sessions.check(number, in: session)) }
      check.step("keep(\(result), of: \(number), in: \(session))", if: isNotDuplicate) { table, _ in
        table.sessions.keep(result, of: number, in: session)
      }
    }
    try check.run(on: "Sessions", against: .sessions, for: .sessions)
  }

  static func pendingRequests() throws {
    var check = ExhaustiveCheck(depth: 3, from: [("No request is pending", PendingRequests())])
    check.query("count") { $0.count }
    for (client, number) in [(1, 1), (1, 2), (2, 1)] as [(ClientID, UInt64)] {
      check.query("contains(\(client), number: \(number))") { $0.contains(client, number: number) }
      for position in [at(2, 1), at(2, 2)] {
        check.step("add(\(client), number: \(number), at: \(position))") { pending, _ in
          pending.add(client, number: number, at: position)
        }
      }
    }
    for position in [at(1, 1), at(2, 1), at(3, 1), at(2, 2)] {
      check.call("remove(at: \(position.index), term: \(position.term))", unsafe: ["true"]) { pending, _ in
        pending.remove(at: position.index, term: position.term).map {
          "request \($0.request.number) of \($0.request.client), isOwnEntry: \($0.isOwnEntry)"
        }
      }
    }
    try check.run(on: "PendingRequests", against: .pendingRequests, for: .ownEntry)
  }

  /// Checks `RouteTable`, which chooses the server for a client's next attempt.
  static func routes() throws {
    var check = ExhaustiveCheck(depth: 4, from: [("The members are {S1, S2}", RouteTable([1, 2]))])
    check.query("members") { $0.members }
    check.query("leader") { $0.leader }
    for last: ServerID? in [nil, 1, 2] {
      check.call("nextServer(after: \(last?.description ?? "nil"))") { routes, _ in routes.nextServer(after: last) }
    }
    for (members, index) in [([2, 3], 1), ([1], 1), ([3], 2), ([], 3)] as [(ServerSet, Index)] {
      check.step("update(members: \(members), asOf: \(index))") { routes, _ in
        routes.update(members: members, asOf: index)
      }
    }
    for (id, hint) in [(1, nil), (1, 1), (1, 2), (2, 1), (2, 3), (3, nil)] as [(ServerID, ServerID?)] {
      check.call("redirected(by: \(id), to: \(hint?.description ?? "nil"))") { routes, _ in
        routes.redirected(by: id, to: hint)
      }
    }
    for id: ServerID in [1, 2] { check.step("timedOut(\(id))") { routes, _ in routes.timedOut(id) } }
    check.step("foundLeader(S2)") { routes, _ in routes.foundLeader(2) }
    try check.run(on: "RouteTable", against: .routes, for: .routes)
  }
}
