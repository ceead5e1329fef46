import Checkers
import LabSuite
import LeaderElection
import Vocabulary

/// Checks every short sequence of calls to this lesson's components.
enum ExhaustiveChecks {
  private struct Voter: Hashable {
    var election = Election(1, recovering: PersistentState(term: 1))
    let configuration: Configuration
  }

  static func election() throws {
    let configurations = Configuration.samples.filter { $0.voters.contains(1) } + [Configuration(voters: [1, 2, 3, 4])]
    var check = ExhaustiveCheck(
      depth: 4,
      from: configurations.map { ("S1 starts in term 1, in the configuration \($0)", Voter(configuration: $0)) })
    check.query("term") { $0.election.term }
    check.query("vote") { $0.election.vote }
    check.query("isLeader", unsafe: ["true"]) { $0.election.isLeader }
    check.query("role.followed") { $0.election.role.followed }
    check.step("start", if: { !$0.election.isLeader && $0.election.term < 3 }) { voter, _ in
      voter.election.start(in: voter.configuration)
    }
    for term: Term in [1, 2, 3] {
      let isObserved = { (voter: Voter) in term <= voter.election.term }
      check.step("observe(\(term))") { voter, _ in voter.election.observe(term) }
      check.call("follow(S2, in: \(term))", if: isObserved) { voter, _ in voter.election.follow(2, in: term) }
      for (id, last) in [(2, at(1, 1)), (2, at(1, 2)), (3, at(1, 2)), (3, at(1, 3))] as [(ServerID, LogPosition)] {
        let request = RequestVote(term: term, last: last)
        check.call("receiveRequestVote(term \(term), log ends at \(last), from: \(id), last: 1.2)", if: isObserved) {
          voter, _ in voter.election.receiveRequestVote(request, from: id, last: at(1, 2))
        }
      }
      for (id, granted) in [(2, true), (3, true), (3, false)] as [(ServerID, Bool)] {
        let reply = RequestVote.Reply(term: term, granted: granted)
        check.step("receiveRequestVoteReply(term \(term), granted: \(granted), from: \(id))", if: isObserved) {
          voter, _ in voter.election.receiveRequestVoteReply(reply, from: id, in: voter.configuration)
        }
      }
    }
    try check.run(against: .election, for: .voteRule)
  }
}
