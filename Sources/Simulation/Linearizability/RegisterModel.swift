/// The sequential model of an integer register with read, write and compare-and-swap operations.
public struct RegisterModel: SequentialModel {
  /// The input of an operation.
  public enum Input: Hashable, Sendable {
    /// Reads the number.
    case read
    /// Writes a number.
    case write(Int)
    /// Replaces the register's value with the second number if it equals the first.
    case compareAndSwap(Int, Int)
  }

  /// The output of an operation.
  public enum Output: Hashable, Sendable {
    /// The register's value, or nil if it is empty.
    case number(Int?)
    /// The operation succeeded.
    case done
    /// The compare-and-swap failed, because the register had a different value.
    case failed
  }

  /// The number before the first operation, or nil if the register starts empty.
  public let initial: Int?
  private let labels: [String]

  /// Creates a register that starts empty.
  public init() { self.init(initial: nil) }

  /// Creates a register with an initial value.
  ///
  /// - Parameter labels: To check values that aren't integers, number them from 0 and pass their names here.
  ///   Counterexamples then show `labels[n]` in place of `n`.
  public init(initial: Int?, labels: [String] = []) {
    self.initial = initial
    self.labels = labels
  }

  /// Returns the output of an operation in the given state.
  public func answer(to input: Input, in state: Int?) -> Output {
    switch input {
    case .read: .number(state)
    case .write: .done
    case .compareAndSwap(let old, _): state == old ? .done : .failed
    }
  }

  /// Returns the register's value after an operation, or nil if the operation cannot produce `output`.
  public func state(after input: Input, answering output: Output?, in state: Int?) -> Int?? {
    guard output == nil || output == answer(to: input, in: state) else { return nil }
    switch input {
    case .read: return .some(state)
    case .write(let number): return .some(number)
    case .compareAndSwap(let old, let new): return .some(state == old ? new : state)
    }
  }

  /// Returns true for a read and for a failed compare-and-swap.
  public func isRead(_ input: Input, answering output: Output?) -> Bool { input == .read || output == .failed }

  /// Returns 0, because a single register has only one partition.
  public func partition(of input: Input) -> Int { 0 }
}

// MARK: Look-ahead

extension RegisterModel {
  /// Without an enabling write, an output is reachable only if the register already has the required value.
  public func canReach(_ output: Output, of input: Input, from state: Int?) -> Bool {
    Self.number(neededBy: input, answering: output).map { $0 == state } ?? true
  }

  /// An operation enables an output if it writes the value that the output requires.
  public func enables(_ operation: Input, _ output: Output, of input: Input) -> Bool {
    guard let needed = Self.number(neededBy: input, answering: output) else { return true }
    return switch operation {
    case .read: false
    case .write(let number), .compareAndSwap(_, let number): number == needed
    }
  }

  /// Returns the value that the register must have to produce this output. The inner nil means an empty register, and
  /// the outer nil means any value.
  private static func number(neededBy input: Input, answering output: Output) -> Int?? {
    switch (input, output) {
    case (.read, .number(let number)): .some(number)
    case (.compareAndSwap(let old, _), .done): .some(old)
    default: .none
    }
  }
}

// MARK: Descriptions

extension RegisterModel {
  /// Describes an operation and its output.
  public func describe(_ input: Input, answering output: Output?) -> String {
    switch (input, output) {
    case (.read, .number(let number)?): "read → \(label(number))"
    case (.read, _): "read → ?"
    case (.write(let number), let output): "write \(label(number))\(output == nil ? " → ?" : "")"
    case (.compareAndSwap(let old, let new), let output):
      "exchange \(label(old)) for \(label(new)) → \(output.map { $0 == .done ? "done" : "not done" } ?? "?")"
    }
  }

  /// Describes the register's value.
  public func describe(_ state: Int?, for input: Input) -> String {
    "the register holds \(label(state))"
  }

  private func label(_ number: Int?) -> String {
    guard let number else { return "nothing" }
    return labels.indices.contains(number) ? labels[number] : "\(number)"
  }
}
