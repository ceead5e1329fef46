/// The sequential specification of a service: what it does when it executes one operation at a time.
///
/// A history is linearizable if each operation can be given a linearization point between its invocation and its
/// response so that the model, which executes the operations one by one in the order of these points, gives every
/// recorded answer (Herlihy and Wing, 1990).
public protocol SequentialModel: Sendable {
  /// The whole state of the service.
  associatedtype State: Hashable & Sendable
  /// The argument of an operation: the function and what it is applied to.
  associatedtype Input: Hashable & Sendable
  /// The answer in an operation's response.
  associatedtype Output: Hashable & Sendable
  /// The name of a partition, such as a key.
  associatedtype Partition: Hashable & Sendable

  /// The state before the first operation.
  var initial: State { get }

  /// The state after an operation, or nil if the operation does not give this answer in this state. A nil output stands
  /// for an unknown answer: any answer is accepted.
  func state(after input: Input, answering output: Output?, in state: State) -> State?

  /// Whether an operation with this answer leaves every state as it is. `false` is always correct, and slower.
  func isRead(_ input: Input, answering output: Output?) -> Bool

  /// The partition that an operation belongs to. Operations of different partitions neither change nor read the same
  /// part of the state, so a history is linearizable if and only if its restriction to each partition is (locality).
  func partition(of input: Input) -> Partition

  // MARK: Look-ahead

  /// Whether operations may lead from a state to one in which `input` answers `output`.
  ///
  /// `false` promises: the answer is not given in `state`, and not after any sequence of operations of which none
  /// `enables` it. `true` is always correct, and slower. A value that is only appended to, for example, never loses its
  /// first letter.
  func canReach(_ output: Output, of input: Input, from state: State) -> Bool

  /// Whether an operation may bring an answer within reach that is out of reach before it, as `canReach` says. A put,
  /// for example, replaces the value, whatever it was.
  ///
  /// `true` promises: where the operation changes the state, the new state does not depend on the old one, as far as
  /// the answer is concerned.
  func enables(_ operation: Input, _ output: Output, of input: Input) -> Bool

  // MARK: Words and sizes

  /// An operation and its answer in a few words.
  func describe(_ input: Input, answering output: Output?) -> String

  /// The part of a state that matters to an operation, in a few words.
  func describe(_ state: State, for input: Input) -> String

  /// About how many bytes of memory a state takes.
  func size(of state: State) -> Int

  // MARK: Checking

  /// Checks a history as `LinearizabilityChecker.check` does, with the same arguments.
  ///
  /// The default is the only implementation. As a requirement it is compiled for each model of this module by itself;
  /// one body for all models would look up the layout of their values at run time, which takes several times as long.
  func check(_ history: History<Self>, _ options: CheckOptions) -> LinearizabilityChecker<Self>.Verdict
}

extension SequentialModel {
  /// Without look-ahead every answer may come.
  public func canReach(_ output: Output, of input: Input, from state: State) -> Bool { true }

  /// Without look-ahead every operation may enable every answer.
  public func enables(_ operation: Input, _ output: Output, of input: Input) -> Bool { true }

  /// The size of a state that refers to no other memory.
  public func size(of state: State) -> Int { MemoryLayout<State>.stride }
}
