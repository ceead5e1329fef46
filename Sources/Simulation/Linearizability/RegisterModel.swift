/// A register that holds a number: it can be read, written, and compared and swapped.
public struct RegisterModel: SequentialModel {
  /// The argument of an operation.
  public enum Input: Hashable, Sendable {
    /// Reads the number.
    case read
    /// Writes a number.
    case write(Int)
    /// Replaces the first number by the second, if the register holds the first.
    case compareAndSwap(Int, Int)
  }

  /// The answer of an operation.
  public enum Output: Hashable, Sendable {
    /// The number that the register holds; nil if it holds nothing.
    case number(Int?)
    /// The operation has been executed.
    case done
    /// The register held another number.
    case failed
  }

  /// The number before the first operation, or nil if the register starts empty.
  public let initial: Int?
  private let labels: [String]

  /// A register that starts empty.
  public init() { self.init(initial: nil) }

  /// A register with an initial value.
  ///
  /// - Parameter labels: To check values that aren't integers, number them from 0 and pass their names here.
  ///   Counterexamples then show `labels[n]` in place of `n`.
  public init(initial: Int?, labels: [String] = []) {
    self.initial = initial
    self.labels = labels
  }

  /// The answer of an operation.
  public func answer(to input: Input, in state: Int?) -> Output {
    switch input {
    case .read: .number(state)
    case .write: .done
    case .compareAndSwap(let old, _): state == old ? .done : .failed
    }
  }

  /// The number after an operation.
  public func state(after input: Input, answering output: Output?, in state: Int?) -> Int?? {
    guard output == nil || output == answer(to: input, in: state) else { return nil }
    switch input {
    case .read: return .some(state)
    case .write(let number): return .some(number)
    case .compareAndSwap(let old, let new): return .some(state == old ? new : state)
    }
  }

  /// A read is one, and an exchange that did not happen.
  public func isRead(_ input: Input, answering output: Output?) -> Bool { input == .read || output == .failed }

  /// There is one register.
  public func partition(of input: Input) -> Int { 0 }
}

// MARK: Look-ahead

extension RegisterModel {
  /// Only an operation that writes another number leads away from the current one.
  public func canReach(_ output: Output, of input: Input, from state: Int?) -> Bool {
    Self.number(neededBy: input, answering: output).map { $0 == state } ?? true
  }

  /// Operations enable an answer if they write the number that it needs.
  public func enables(_ operation: Input, _ output: Output, of input: Input) -> Bool {
    guard let needed = Self.number(neededBy: input, answering: output) else { return true }
    return switch operation {
    case .read: false
    case .write(let number), .compareAndSwap(_, let number): number == needed
    }
  }

  /// The number that the register must hold for this answer. The inner nil stands for nothing, the outer one for any
  /// number.
  private static func number(neededBy input: Input, answering output: Output) -> Int?? {
    switch (input, output) {
    case (.read, .number(let number)): .some(number)
    case (.compareAndSwap(let old, _), .done): .some(old)
    default: .none
    }
  }
}

// MARK: Words

extension RegisterModel {
  /// An operation and its answer.
  public func describe(_ input: Input, answering output: Output?) -> String {
    switch (input, output) {
    case (.read, .number(let number)?): "read → \(label(number))"
    case (.read, _): "read → ?"
    case (.write(let number), let output): "write \(label(number))\(output == nil ? " → ?" : "")"
    case (.compareAndSwap(let old, let new), let output):
      "exchange \(label(old)) for \(label(new)) → \(output.map { $0 == .done ? "done" : "not done" } ?? "?")"
    }
  }

  /// The number that the register holds.
  public func describe(_ state: Int?, for input: Input) -> String {
    "the register holds \(label(state))"
  }

  private func label(_ number: Int?) -> String {
    guard let number else { return "nothing" }
    return labels.indices.contains(number) ? labels[number] : "\(number)"
  }
}
