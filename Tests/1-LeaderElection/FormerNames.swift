// Former names of this suite's helpers, which students' own tests may still call.

import Checkers
import Vocabulary

extension CheckedCluster {
  @available(swift, deprecated: 7, renamed: "heartbeat(term:number:)")
  func heartbeat(of term: Term, number: RequestNumber = .zero) -> Message { heartbeat(term: term, number: number) }

  @available(swift, deprecated: 7, renamed: "voteRequest(term:)")
  func request(of term: Term) -> Message { voteRequest(term: term) }

  @available(swift, deprecated: 7, renamed: "voteReply(granted:term:)")
  func vote(_ granted: Bool, of term: Term) -> Message { voteReply(granted: granted, term: term) }
}
