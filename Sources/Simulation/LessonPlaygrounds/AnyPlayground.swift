import Checkers
import Playground
import Simulator
import Vocabulary

/// A `Playground` whose server type is chosen at run time. `Playground` documents the requirements.
package protocol AnyPlayground: Sendable {
  associatedtype Server: RaftServer

  var cluster: CheckedCluster<Server> { get set }
  var violation: Violation? { get }
  var verbs: [String] { get }

  @discardableResult mutating func execute(_ text: String, times: Int) -> Int
  @discardableResult mutating func perform(_ command: PlaygroundCommand) throws(Violation) -> String?
  mutating func next() -> Step?
  mutating func ignoreConventions()
}

extension Playground: AnyPlayground {}

extension AnyPlayground {
  /// Executes a command once. Returns 1, or 0 if the command is invalid or not possible.
  @discardableResult
  package mutating func execute(_ text: String) -> Int { execute(text, times: 1) }
}
