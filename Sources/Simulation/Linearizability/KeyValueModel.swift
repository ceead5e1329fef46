/// A key-value store. A key that was never written, or was deleted, is missing.
///
/// Keys and values are bytes, as a store keeps them. Here each is a string with a character for each byte, which
/// `text(of:)` makes. Other strings can be equal although their bytes differ: an `é` can be one character, or two.
public struct KeyValueModel: SequentialModel {
  /// The argument of an operation.
  public enum Input: Hashable, Sendable {
    /// Reads the value of a key.
    case get(String)
    /// Sets the value of a key.
    case put(String, String)
    /// Adds to the end of the value of a key. A missing key counts as an empty value.
    case append(String, String)
    /// Deletes a key.
    case delete(String)
    /// Sets the value of a key to the last string if it is the one before; nil stands for a missing key.
    case compareAndSwap(String, String?, String)

    var key: String {
      switch self {
      case .get(let key), .put(let key, _), .append(let key, _), .delete(let key), .compareAndSwap(let key, _, _): key
      }
    }
  }

  /// The answer of an operation.
  public enum Output: Hashable, Sendable {
    /// The value of the key; nil for a missing key.
    case value(String?)
    /// The operation has been executed.
    case done
    /// Whether the value was the expected one, and has been replaced.
    case swapped(Bool)
  }

  /// The string that stands for these bytes. ASCII stands for itself.
  public static func text(of bytes: some Sequence<UInt8>) -> String {
    String(String.UnicodeScalarView(bytes.map { Unicode.Scalar($0) }))
  }

  private let inParts: Bool

  /// A model in which each key is a partition, or in which the whole store is one.
  public init(inParts: Bool = true) {
    self.inParts = inParts
  }

  /// An empty store.
  public var initial: State { State() }

  /// The answer of an operation.
  public func answer(to input: Input, in state: State) -> Output {
    switch input {
    case .get(let key): .value(state[key])
    case .put, .append, .delete: .done
    case .compareAndSwap(let key, let expected, _): .swapped(state[key] == expected)
    }
  }

  /// The store after an operation.
  public func state(after input: Input, answering output: Output?, in state: State) -> State? {
    guard output == nil || output == answer(to: input, in: state) else { return nil }
    var next = state
    switch input {
    case .get: break
    case .put(let key, let value): next.put(value, under: key)
    case .append(let key, let value): next.append(value, under: key)
    case .delete(let key): next.remove(key)
    case .compareAndSwap(let key, let expected, let value):
      if state[key] == expected { next.put(value, under: key) }
    }
    return next
  }

  /// A get is a read, and a swap that did not happen.
  public func isRead(_ input: Input, answering output: Output?) -> Bool {
    if case .get = input { true } else { output == .swapped(false) }
  }

  /// The key, or nothing where the whole store is one partition.
  public func partition(of input: Input) -> String { inParts ? input.key : "" }

  /// About how many bytes of memory a store takes.
  public func size(of state: State) -> Int { state.size }
}

// MARK: Look-ahead

extension KeyValueModel {
  /// Appends only lengthen a value. So they lead to a value if the current one is a prefix of it.
  public func canReach(_ output: Output, of input: Input, from state: State) -> Bool {
    guard let needed = Self.value(neededBy: input, answering: output) else { return true }
    guard let present = state[input.key] else { return true }
    return needed?.utf8.starts(with: present.utf8) ?? false
  }

  /// Puts, swaps and deletes replace a value. They bring another one within reach if theirs is a prefix of it.
  public func enables(_ operation: Input, _ output: Output, of input: Input) -> Bool {
    guard let needed = Self.value(neededBy: input, answering: output) else { return true }
    guard operation.key == input.key else { return false }
    switch operation {
    case .get, .append: return false
    case .delete: return true
    case .put(_, let value), .compareAndSwap(_, _, let value): return needed?.utf8.starts(with: value.utf8) ?? false
    }
  }

  /// The value that the key must have for this answer. The inner nil stands for a missing key, the outer one for any
  /// value.
  private static func value(neededBy input: Input, answering output: Output) -> String?? {
    switch (input, output) {
    case (.get, .value(let value)): .some(value)
    case (.compareAndSwap(_, let expected, _), .swapped(true)): .some(expected)
    default: .none
    }
  }
}

// MARK: Words

extension KeyValueModel {
  /// An operation and its answer.
  public func describe(_ input: Input, answering output: Output?) -> String {
    let key = input.key.inOneLine
    let unknown = output == nil ? " → ?" : ""
    switch (input, output) {
    case (.get, .value(let value)?): return "get \(key) → \(words(for: value))"
    case (.get, _): return "get \(key) → ?"
    case (.put(_, let value), _): return "put \(key) \(words(for: value))\(unknown)"
    case (.append(_, let value), _): return "append \(key) \(words(for: value))\(unknown)"
    case (.delete, _): return "delete \(key)\(unknown)"
    case (.compareAndSwap(_, let expected, let value), _):
      let outcome = output.map { $0 == .swapped(true) ? "done" : "not done" } ?? "?"
      return "swap \(key) \(words(for: expected)) for \(words(for: value)) → \(outcome)"
    }
  }

  /// The value of the operation's key.
  public func describe(_ state: State, for input: Input) -> String {
    "\(input.key.inOneLine) is \(state[input.key].map { words(for: $0) } ?? "missing")"
  }

  private func words(for value: String?) -> String { value.map { "\"\($0.inOneLine)\"" } ?? "nothing" }
}

extension String {
  /// The text that these bytes are, with escapes for characters that would break a line, or write over it. Bytes that
  /// are no text stay single characters.
  fileprivate var inOneLine: String {
    let text = String(validating: unicodeScalars.map { UInt8(truncatingIfNeeded: $0.value) }, as: UTF8.self) ?? self
    return text.unicodeScalars.contains(where: \.breaksLines)
      ? text.unicodeScalars.map { $0.breaksLines ? $0.escaped(asASCII: true) : "\($0)" }.joined() : text
  }
}

extension Unicode.Scalar {
  fileprivate var breaksLines: Bool {
    switch properties.generalCategory {
    case .control, .lineSeparator, .paragraphSeparator, .format: true
    // With an accent of its own a letter looks like the one that has it already.
    case .nonspacingMark: (0x300...0x36F).contains(value)
    default: false
    }
  }
}
