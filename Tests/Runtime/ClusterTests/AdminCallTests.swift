import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// An `AdminCall` fetches a server's status and then sends its command, and repeats both until the outcome is certain.
/// An attempt is *unknown* if it may or may not have been executed, and `tooEarly` is a temporary refusal.
@Suite("Retrying admin commands", .deadline)
struct AdminCallTests {
  /// The status of a server whose configuration is at index 5, and which knows index `committed` to be committed.
  private func status(
    _ voters: String = "{S1, S2, S3}", leader: String = "S1", term: Int = 1, committed: Int = 5,
    lesson: Int = 8
  ) -> AdminResult {
    .done(
      """
      leader:\(leader)\nterm:\(term)\nconfiguration:\(voters)\nlearners:{S7}\nconfiguration_index:5\nlesson:\(lesson)
      last_index:9\nlast_term:1\nknown_commit_index:\(committed)\nknown_commit_term:1
      """)
  }

  @Test("temporary failures leave a command certainly not executed", arguments: ["ADD", "TRANSFER"])
  func temporaryFailures(name: String) throws {
    var call = AdminCall(try #require(AdminCommand([name, "1"])))
    #expect(call.receive(status: .unknown("no reply")) != .send)
    #expect(call.attempt(status(), .tooEarly("busy")) == nil)
    #expect(call.resultAtDeadline == .tooEarly("busy"))
    #expect(call.attempt(status(), .failed("no")) == .failed)
  }

  @Test("a wrong password is a refusal only before an unknown attempt", arguments: [false, true])
  func password(mayHaveEffect: Bool) {
    // `mayHaveEffect` resumes a call after an unknown attempt.
    var call = AdminCall(.change(.add(4)), mayHaveEffect: mayHaveEffect)
    #expect(call.attempt(.failed("wrong password"), .done()) == (mayHaveEffect ? nil : .failed))
  }

  @Test(
    "after an unknown attempt, a refused change succeeds once it is committed",
    arguments: [MembershipChange.add(4), .remove(3), .replace(with: [1, 2, 4]), .setLearners([7])])
  func completed(change: MembershipChange) {
    var call = AdminCall(.change(change))
    #expect(call.attempt(status(committed: 4), .unknown("lost")) == nil)
    #expect(call.attempt(status("{S1, S2, S4}", committed: 4), .failed("no")) == nil)
    #expect(call.attempt(status("{S1, S2, S3} and {S1, S2, S4}", committed: 6), .failed("no")) == nil)
    #expect(call.attempt(status("{S1, S2, S4}", committed: 5), .failed("no")) == nil, "the server is behind")
    #expect(call.attempt(status("{S1, S2, S4}", committed: 6), .tooEarly("busy")) == nil)
    #expect(call.resultAtDeadline.kind == .unknown)
    #expect(call.attempt(status("{S1, S2, S4}", committed: 6), .failed("no")) == .done)
  }

  @Test(
    "a different configuration is not a success",
    arguments: [MembershipChange.add(7), .remove(3), .replace(with: [1, 2]), .setLearners([])])
  func incomplete(change: MembershipChange) {
    var call = AdminCall(.change(change), mayHaveEffect: true)
    #expect(call.attempt(status(), .failed("no")) == nil)
  }

  @Test("a transfer succeeds only when leadership has moved as requested", arguments: [2, nil] as [ServerID?])
  func transfer(target: ServerID?) {
    var call = AdminCall(.transfer(to: target))
    #expect(call.attempt(status(), .done()) == nil)
    for staleStatus in [status(), status(leader: "none", term: 2)] {
      #expect(call.receive(status: staleStatus) == .retry(after: AdminCall.retryInterval))
    }
    #expect(call.attempt(status(leader: target == nil ? "S1" : "S3", term: 2), .unknown("lost")) == nil)
    #expect(call.receive(status: status(leader: "S2", term: 3)) == .end(.done("the leader has stepped down for S2")))
  }

  @Test("a refused transfer has failed, unless an earlier attempt may have started it")
  func refusedTransfer() {
    var call = AdminCall(.transfer(to: 2))
    #expect(call.attempt(status(), .failed("not a voter")) == .failed)

    call = AdminCall(.transfer(to: 2), mayHaveEffect: true)
    #expect(call.attempt(status(), .failed("S2 is the leader")) == nil, "the status is out of date")
    #expect(call.attempt(status("{S1, S3}"), .failed("not a voter")) == .unknown)
    #expect(call.attempt(status(lesson: 5), .failed("requires lesson 7")) == .unknown)
  }
}

extension AdminCall {
  /// Delivers a status and, if the call then sends its command, the result. Returns how the call ends, or nil if it
  /// retries.
  fileprivate mutating func attempt(_ status: AdminResult, _ result: AdminResult) -> AdminResult.Kind? {
    var step = receive(status: status)
    if step == .send { step = receive(result: result) }
    return if case .end(let result) = step { result.kind } else { nil }
  }
}

extension AdminCall {
  /// A call after an attempt that may have taken effect.
  init(_ command: AdminCommand, mayHaveEffect: Bool) {
    self.init(command)
    self.mayHaveEffect = mayHaveEffect
  }
}
