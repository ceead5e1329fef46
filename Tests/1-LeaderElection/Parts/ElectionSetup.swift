import LabSuite
import LeaderElection
import Vocabulary

/// Checks that a test's setup reached the given role and term, and that a candidate or leader voted for itself. `call`
/// names the setup's last call, for the failure message.
func checkElection(_ election: Election, is role: Role, in term: Term, after call: String) {
  checkSetup(
    election.role == role && election.term == term,
    """
    Expected \(election.id) to be \(role) in term \(term) after \(call), but it is \(election.role) in term \
    \(election.term).
    """)
  if case .follower = role { return }
  checkSetup(
    election.vote == election.id,
    """
    Expected \(election.id) to have voted for itself after \(call), but it has \
    \(election.vote.map { "a vote for \($0)" } ?? "no vote").
    """)
}
