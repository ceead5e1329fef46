/// The sequential model of a key-value store. A key is missing if it was never written or has been deleted.
///
/// Keys and values are byte strings, represented here with one character per byte by `text(of:)`. Ordinary Swift
/// strings would not work, because different bytes can compare equal: `é` can be one code point or two.
public struct KeyValueModel: SequentialModel {
  /// The input of an operation.
  public enum Input: Hashable, Sendable {
    /// Reads the value of a key.
    case get(String)
    /// Sets the value of a key.
    case put(String, String)
    /// Appends to the value of a key. A missing key counts as an empty value.
    case append(String, String)
    /// Deletes a key.
    case delete(String)
    /// Compares and swaps. The payload is the key, the expected value (nil for a missing key), and the new value.
    case compareAndSwap(String, String?, String)

    var key: String {
      switch self {
      case .get(let key), .put(let key, _), .append(let key, _), .delete(let key), .compareAndSwap(let key, _, _): key
      }
    }
  }

  /// The output of an operation.
  public enum Output: Hashable, Sendable {
    /// The value of the key, or nil if the key is missing.
    case value(String?)
    /// The operation completed.
    case done
    /// Whether the value matched the expected value and was replaced.
    case swapped(Bool)
  }

  /// Returns a string with one character per byte. ASCII text is unchanged.
  public static func text(of bytes: some Sequence<UInt8>) -> String {
    String(String.UnicodeScalarView(bytes.map { Unicode.Scalar($0) }))
  }

  private let partitionsByKey: Bool

  /// Creates a model. If `partitionsByKey` is true, each key is a partition. Otherwise the whole store is one
  /// partition.
  public init(partitionsByKey: Bool = true) {
    self.partitionsByKey = partitionsByKey
  }

  /// An empty store.
  public var initial: State { State() }

  /// Returns the output of an operation in the given state.
  public func answer(to input: Input, in state: State) -> Output {
    switch input {
    case .get(let key): .value(state[key])
    case .put, .append, .delete: .done
    case .compareAndSwap(let key, let expected, _): .swapped(state[key] == expected)
    }
  }

  /// Returns the store after an operation, or nil if the operation cannot produce `output`.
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

  /// Returns true for a get and for a failed swap.
  public func isRead(_ input: Input, answering output: Output?) -> Bool {
    if case .get = input { true } else { output == .swapped(false) }
  }

  /// Returns the operation's key, or an empty string if the whole store is one partition.
  public func partition(of input: Input) -> String { partitionsByKey ? input.key : "" }

  /// Returns the approximate memory usage of a store, in bytes.
  public func size(of state: State) -> Int { state.size }
}

// MARK: Look-ahead

extension KeyValueModel {
  /// Appends only extend a value, so they can reach the required value only if the current value is a prefix of it.
  public func canReach(_ output: Output, of input: Input, from state: State) -> Bool {
    guard let needed = Self.value(neededBy: input, answering: output) else { return true }
    guard let present = state[input.key] else { return true }
    return needed?.utf8.starts(with: present.utf8) ?? false
  }

  /// Puts, swaps and deletes replace a value. They make the required value reachable if the new value is a prefix of
  /// it.
  public func enables(_ operation: Input, _ output: Output, of input: Input) -> Bool {
    guard let needed = Self.value(neededBy: input, answering: output) else { return true }
    guard operation.key == input.key else { return false }
    switch operation {
    case .get, .append: return false
    case .delete: return true
    case .put(_, let value), .compareAndSwap(_, _, let value): return needed?.utf8.starts(with: value.utf8) ?? false
    }
  }

  /// Returns the value that the key must have to produce this output. The inner nil means a missing key, and the outer
  /// nil means any value.
  private static func value(neededBy input: Input, answering output: Output) -> String?? {
    switch (input, output) {
    case (.get, .value(let value)): .some(value)
    case (.compareAndSwap(_, let expected, _), .swapped(true)): .some(expected)
    default: .none
    }
  }
}

// MARK: Descriptions

extension KeyValueModel {
  /// Describes an operation and its output.
  public func describe(_ input: Input, answering output: Output?) -> String {
    let key = input.key.escaped
    let call =
      switch input {
      case .get: "get \(key)"
      case .put(_, let value): "put \(key) \(quoted(for: value))"
      case .append(_, let value): "append \(key) \(quoted(for: value))"
      case .delete: "delete \(key)"
      case .compareAndSwap(_, let old, let new): "swap \(key) \(old.map(quoted) ?? "nothing") for \(quoted(for: new))"
      }
    return switch (input, output) {
    case (_, nil): "\(call) → ?"
    case (.put, .done?), (.append, .done?), (.delete, .done?): call
    case (_, .value(let value)?): "\(call) → \(quoted(for: value))"
    case (.compareAndSwap, .swapped(let isDone)?): "\(call) → \(isDone ? "done" : "not done")"
    // A faulty service can answer with the result of another command.
    case (_, .swapped?): "\(call) → a swap's result"
    case (_, .done?): "\(call) → a write's result"
    }
  }

  /// Returns what a client did.
  public func narrate(_ input: Input, answering output: Output?) -> String {
    let key = input.key.escaped
    return switch (input, output) {
    case (.get, .value(let value)?): "read \(quoted(for: value)) from \(key)"
    case (.put(_, let value), .done?): "wrote \(quoted(for: value)) to \(key)"
    case (.append(_, let value), .done?): "appended \(quoted(for: value)) to \(key)"
    case (.delete, .done?): "deleted \(key)"
    case (.compareAndSwap(_, let old, let new), .swapped(let isDone)?):
      "\(isDone ? "changed" : "failed to change") \(key) from \(quoted(for: old)) to \(quoted(for: new))"
    case (_, nil): "asked to \(describe(input, answering: nil).dropLast(" → ?".count))"
    default: "called \(describe(input, answering: output))"
    }
  }

  /// Describes the value of the operation's key.
  public func describe(_ state: State, for input: Input) -> String {
    "\(input.key.escaped) is \(state[input.key].map { quoted(for: $0) } ?? "missing")"
  }

  private func quoted(for value: String?) -> String { value.map { "\"\($0.escaped)\"" } ?? "no value" }
}

extension String {
  /// The bytes decoded as UTF-8, with control and line-breaking characters escaped. If the bytes are not valid UTF-8,
  /// each stays a separate character.
  fileprivate var escaped: String {
    let text = String(validating: unicodeScalars.map { UInt8(truncatingIfNeeded: $0.value) }, as: UTF8.self) ?? self
    return text.unicodeScalars.contains(where: { $0.breaksLines })
      ? text.unicodeScalars.map { $0.breaksLines ? $0.escaped(asASCII: true) : "\($0)" }.joined() : text
  }
}

extension Unicode.Scalar {
  fileprivate var breaksLines: Bool {
    switch properties.generalCategory {
    case .control, .lineSeparator, .paragraphSeparator, .format: true
    // A letter with a combining accent would look the same as the precomposed letter.
    case .nonspacingMark: (0x300...0x36F).contains(value)
    default: false
    }
  }
}
