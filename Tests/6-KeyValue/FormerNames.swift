import Checkers
import KeyValue
import Simulator
import Vocabulary

// Former names of this suite's helpers, which students' own tests may still call.

@available(swift, deprecated: 7, renamed: "randomWorkload(keys:)")
func anything(keys: Int) -> Workload { randomWorkload(keys: keys) }

@available(swift, deprecated: 7, renamed: "Response.Answer.result(_:)")
func done(_ result: StoreResult) -> Response.Answer { .result(result) }

@available(swift, deprecated: 7, renamed: "describe(_:)")
func words(_ answer: Response.Answer?) -> String { describe(answer) }

@available(swift, deprecated: 7, renamed: "describe(_:)")
func words(_ answers: [Response.Answer]) -> String { describe(answers) }

@available(swift, deprecated: 7, renamed: "describe(_:)")
func words(_ command: StoreCommand) -> String { describe(command) }

@available(swift, deprecated: 7, renamed: "describe(registerAnswer:)")
func words(ofRegister answer: Response.Answer?) -> String { describe(registerAnswer: answer) }

extension Request {
  @available(swift, deprecated: 7, renamed: "summary")
  var inWords: String { summary }
}

extension CheckedCluster where Server: Service {
  @available(swift, deprecated: 7, renamed: "makeLeader(_:)")
  mutating func makeLead(_ id: ServerID) throws -> ServerID { try makeLeader(id) }

  @available(swift, deprecated: 7, renamed: "replaceVoters(with:)")
  mutating func replace(with target: ServerSet) throws { try replaceVoters(with: target) }
}
