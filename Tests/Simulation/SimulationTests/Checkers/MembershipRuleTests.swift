import TestTraits
import Testing
import Vocabulary

@testable import Checkers
@testable import Simulator

/// Tests the election rules that depend on membership changes, with hand-written steps of S1. A server is sticky while
/// it has recently heard from a leader (§6). The rule `.roles` allows only the role changes of Figure 4, and
/// `.termRule` requires a server to adopt a higher term.
@Suite("Membership rules", .deadline)
struct MembershipRuleTests {
  /// S1's state as the checkers see it. By default, S1 has been removed from the configuration. A nil configuration
  /// means that the server does not support membership changes.
  private func state(
    _ role: Role, term: Term = 3, isSticky: Bool = false, in configuration: Configuration? = Configuration(voters: [2])
  ) -> ServerView {
    let status = Status(
      term: term, vote: 1, role: role, last: LogPosition(term: 1, index: 1), commitIndex: .zero)
    return ServerView(
      status, membership: configuration.map { MembershipStatus(configuration: $0, index: 1, isSticky: isSticky) })
  }

  /// Returns the rule that S1 violates if it handles `event` with this change of state and these effects.
  private func violatedRule(
    on event: Step.Event, from before: ServerView, to after: ServerView, effects: [Effect] = []
  ) -> Property? {
    var rules = ElectionRules(Configuration(voters: [1, 2, 3]))
    do {
      try rules.check(
        Step(time: .start, server: 1, event: event, before: before, after: after, effects: effects))
      return nil
    } catch {
      return error.property
    }
  }

  private func acknowledgment(term: Term) -> Step.Event {
    .message(.appendEntriesReply(AppendEntries.Reply(term: term, outcome: .matched(through: 1))), from: 2)
  }

  @Test("a leader may step down within its term only if the server supports membership changes")
  func removal() {
    let leader = state(.leader, isSticky: true)
    #expect(violatedRule(on: acknowledgment(term: 3), from: leader, to: state(.follower(of: nil))) == nil)
    #expect(violatedRule(on: acknowledgment(term: 3), from: leader, to: state(.candidate(votes: [1]))) == .roles)
    #expect(violatedRule(on: .timer(.heartbeat), from: leader, to: state(.follower(of: nil), term: 4)) == .roles)
    // An operator forces the configuration {S1}.
    #expect(violatedRule(on: .reset([1]), from: leader, to: state(.candidate(votes: [1]), term: 5)) == nil)
    #expect(
      violatedRule(on: acknowledgment(term: 3), from: state(.leader, in: nil), to: state(.follower(of: nil), in: nil))
        == .roles)
  }

  @Test("a server must ignore RequestVote while it is sticky, and must not ignore it otherwise")
  func stickiness() {
    let request = Step.Event.message(.voteRequest(term: 9), from: 2)
    let refusal = Effect.send(.voteReply(granted: false, term: 9), to: 2)
    let sticky = state(.follower(of: nil), isSticky: true)
    #expect(violatedRule(on: request, from: sticky, to: sticky) == nil)
    #expect(violatedRule(on: request, from: sticky, to: sticky, effects: [refusal]) == .stickiness)
    #expect(violatedRule(on: request, from: sticky, to: state(.follower(of: nil), term: 9)) == .stickiness)
    let nonSticky = state(.follower(of: nil))
    #expect(violatedRule(on: request, from: nonSticky, to: nonSticky) == .termRule)
  }
}
