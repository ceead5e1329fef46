/// The sequential specification of a service: its behavior when it executes one operation at a time.
///
/// A history is linearizable if each operation can be assigned a point between its invocation and its response such
/// that executing the operations in that order on the model produces every recorded output (Herlihy and Wing, 1990).
public protocol SequentialModel: Sendable {
  /// The whole state of the service.
  associatedtype State: Hashable & Sendable
  /// The input of an operation: its name and arguments.
  associatedtype Input: Hashable & Sendable
  /// The output of an operation.
  associatedtype Output: Hashable & Sendable
  /// The identifier of a partition, such as a key.
  associatedtype Partition: Hashable & Sendable

  /// The state before the first operation.
  var initial: State { get }

  /// Returns the state after an operation, or nil if the operation cannot produce `output` in this state. A nil
  /// `output` means that the output is unknown, and matches any output.
  func state(after input: Input, answering output: Output?, in state: State) -> State?

  /// Returns whether an operation with this output never changes the state. Returning `false` is always safe, but
  /// slower.
  func isRead(_ input: Input, answering output: Output?) -> Bool

  /// Returns the partition of an operation. Operations in different partitions must access disjoint state, so that a
  /// history is linearizable if and only if each partition is (locality).
  func partition(of input: Input) -> Partition

  // MARK: Look-ahead

  /// Returns whether some sequence of operations may lead from `state` to a state in which `input` produces `output`.
  ///
  /// Returning `false` guarantees that the output is impossible in `state`, and stays impossible until an operation
  /// `enables` it. For example, appends can never change the first character of a value. Returning `true` is always
  /// safe, but slower.
  func canReach(_ output: Output, of input: Input, from state: State) -> Bool

  /// Returns whether an operation can make an output reachable that `canReach` reported as unreachable. For example, a
  /// put replaces the value regardless of the previous value.
  ///
  /// Returning `true` guarantees that, whenever the operation changes the state, the aspects of the new state that
  /// affect the output do not depend on the old state.
  func enables(_ operation: Input, _ output: Output, of input: Input) -> Bool

  // MARK: Descriptions and sizes

  /// Returns a short description of an operation and its output.
  func describe(_ input: Input, answering output: Output?) -> String

  /// Returns what a client did, in a phrase that follows its name, such as `wrote "1" to x`.
  func narrate(_ input: Input, answering output: Output?) -> String

  /// Returns a short description of the state that is relevant to an operation.
  func describe(_ state: State, for input: Input) -> String

  /// Returns the approximate memory usage of a state, in bytes.
  func size(of state: State) -> Int

  // MARK: Checking

  /// Checks a history on behalf of `LinearizabilityChecker.check`.
  ///
  /// Do not implement this method. It is a protocol requirement only so that the compiler specializes the default
  /// implementation for each model in this module. Unspecialized generic code is much slower.
  func check(_ history: History<Self>, _ options: CheckOptions) -> LinearizabilityChecker<Self>.Verdict
}

extension SequentialModel {
  /// By default, every output is considered reachable, which disables look-ahead.
  public func canReach(_ output: Output, of input: Input, from state: State) -> Bool { true }

  /// By default, every operation may enable every output.
  public func enables(_ operation: Input, _ output: Output, of input: Input) -> Bool { true }

  /// By default, the phrase quotes the operation's description.
  public func narrate(_ input: Input, answering output: Output?) -> String {
    "called \(describe(input, answering: output))"
  }

  /// By default, a state is assumed to own no heap memory.
  public func size(of state: State) -> Int { MemoryLayout<State>.stride }
}
