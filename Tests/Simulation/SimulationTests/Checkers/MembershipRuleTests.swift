import TestTraits
import Testing
import Vocabulary

@testable import Checkers
@testable import Simulator

/// Rules 8 and 10 of elections, where the configuration can change.
@Suite("Membership rules", .deadline)
struct MembershipRuleTests {
  /// What a server shows that is in term 3.
  private func view(
    _ role: Role, term: Term = 3, isSticky: Bool = false, in configuration: Configuration? = Configuration(voters: [2])
  ) -> ServerView {
    let status = Status(
      term: term, vote: 1, role: role, last: LogPosition(term: 1, index: 1), commitIndex: .zero)
    return ServerView(
      status, membership: configuration.map { MembershipStatus(configuration: $0, index: 1, isSticky: isSticky) })
  }

  private func guilt(_ event: Step.Event, _ before: ServerView, _ after: ServerView, _ effects: [Effect] = [])
    -> Property?
  {
    var rules = ElectionRules(Configuration(voters: [1, 2, 3]))
    do {
      try rules.check(
        Step(time: .start, server: 1, event: event, before: before, after: after, effects: effects))
      return nil
    } catch {
      return error.property
    }
  }

  private func matched(_ term: Term) -> Step.Event {
    .message(.appendEntriesReply(AppendEntries.Reply(term: term, outcome: .matched(through: 1))), from: 2)
  }

  @Test("a leader may step down within its term only if the server supports membership changes")
  func removal() {
    let leader = view(.leader, isSticky: true)
    #expect(guilt(matched(3), leader, view(.follower(of: nil))) == nil)
    #expect(guilt(matched(3), leader, view(.candidate(votes: [1]))) == .roles)
    #expect(guilt(.timer(.heartbeat), leader, view(.follower(of: nil), term: 4)) == .roles)
    #expect(guilt(.reset([1]), leader, view(.candidate(votes: [1]), term: 5)) == nil)
    #expect(guilt(matched(3), view(.leader, in: nil), view(.follower(of: nil), in: nil)) == .roles)
  }

  @Test("a server must ignore RequestVote while it is sticky, and must not ignore it otherwise")
  func stickiness() {
    let request = Step.Event.message(.request(9), from: 2)
    let refusal = Effect.send(.vote(false, 9), to: 2)
    let sticky = view(.follower(of: nil), isSticky: true)
    #expect(guilt(request, sticky, sticky) == nil)
    #expect(guilt(request, sticky, sticky, [refusal]) == .stickiness)
    #expect(guilt(request, sticky, view(.follower(of: nil), term: 9)) == .stickiness)
    let free = view(.follower(of: nil))
    #expect(guilt(request, free, free) == .termRule)
  }
}
