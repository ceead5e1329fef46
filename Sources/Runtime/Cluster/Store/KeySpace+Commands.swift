import KeyValue

/// The remaining cost budget of one client command. The commands of a transaction share a budget.
struct CommandBudget {
  static let maxReplySize = 1 << 24
  /// A step is one comparison of a key's byte with a pattern. Visiting a key counts as `stepsPerKey`.
  static let maxSteps = 1 << 23
  static let stepsPerKey = 70

  /// Bytes of keys and values in the reply.
  var bytes = maxReplySize
  var steps = maxSteps

  /// The cost so far. A step takes about as long as producing one byte of a reply.
  var cost: Int { Self.maxReplySize - bytes + Self.maxSteps - steps }

  /// Deducts `count` bytes and returns true, or returns false if too few remain.
  mutating func spend(bytes count: Int) -> Bool {
    guard count <= bytes else { return false }
    bytes -= count
    return true
  }
}

// Execution of Redis commands. A command that returns an error changes nothing.

extension KeySpace {
  mutating func execute(_ command: KeyCommand, within budget: inout CommandBudget) -> RedisReply {
    let arguments = command.arguments
    switch command.operation {
    case .get: return reply(with: self[arguments[0]], &budget)
    case .getDelete:
      let reply = reply(with: self[arguments[0]], &budget)
      if !reply.isError { remove(arguments[0]) }
      return reply
    case .length: return .integer(self[arguments[0]]?.count ?? 0)
    case .type: return .simple(self[arguments[0]] == nil ? "none" : "string")
    case .set: return set(arguments[0], to: arguments[1], KeyCommand.SetOptions(rawValue: command.number), &budget)
    case .append:
      let length = (self[arguments[0]]?.count ?? 0) + arguments[1].count
      guard length <= StoreCommand.maxValueLength else { return .error("ERR \(KeyCommand.valueTooLong)") }
      append(arguments[1], to: arguments[0])
      return .integer(length)
    case .add: return add(command.number, to: arguments[0])
    case .getMany:
      let values = arguments.map { self[$0] }
      return budget.spend(bytes: values.reduce(0) { $0 + ($1?.count ?? 0) })
        ? .array(values.map { .bulk($0) }) : .tooLong
    case .exists: return .integer(arguments.count { self[$0] != nil })
    case .delete: return .integer(arguments.count { remove($0) })
    case .watch: return .integer(Int(watch(arguments)))
    case .setMany:
      for index in stride(from: 0, to: arguments.count, by: 2) { set(arguments[index], to: arguments[index + 1]) }
      return .ok
    case .count: return .integer(count)
    case .flush:
      removeAll()
      return .ok
    case .keys: return keys(matching: arguments[0], &budget)
    case .scan: return scan(from: command.number, matching: arguments[0], count: Int64(redis: arguments[1]), &budget)
    case .reply: return .encoded(arguments[0])
    case .checkWatch: return .integer(isUnchanged(arguments[0], since: command.number) ? 1 : 0)
    case .transaction:
      let checks = command.commands.prefix { $0.operation == .checkWatch }
      guard checks.allSatisfy({ execute($0, within: &budget) == .integer(1) }) else { return .nullArray }
      return .array(command.commands.dropFirst(checks.count).map { execute($0, within: &budget) })
    }
  }

  /// Whether a command is fast and has a short reply, so that it can run even when its call is over budget.
  func isCheap(_ command: KeyCommand) -> Bool {
    func isShort(_ keys: some Sequence<Key>) -> Bool { keys.reduce(0) { $0 + (self[$1]?.count ?? 0) } <= 1024 }
    switch command.operation {
    case .get, .getDelete, .getMany: return isShort(command.arguments)
    case .set:
      return !KeyCommand.SetOptions(rawValue: command.number).contains(.returnsOldValue)
        || isShort(command.arguments.prefix(1))
    case .keys, .scan, .transaction: return false
    case .length, .type, .append, .add, .exists, .delete, .watch, .setMany, .count, .flush, .reply, .checkWatch:
      return true
    }
  }

  private func reply(with value: [UInt8]?, _ budget: inout CommandBudget) -> RedisReply {
    budget.spend(bytes: value?.count ?? 0) ? .bulk(value) : .tooLong
  }

  private mutating func set(
    _ key: Key, to value: [UInt8], _ options: KeyCommand.SetOptions, _ budget: inout CommandBudget
  ) -> RedisReply {
    let old = options.isEmpty ? nil : self[key]
    let isAllowed = !options.contains(old == nil ? .ifPresent : .ifAbsent)
    var reply = isAllowed ? RedisReply.ok : .bulk(nil)
    if options.contains(.returnsCount) { reply = .integer(isAllowed ? 1 : 0) }
    if options.contains(.returnsOldValue) { reply = self.reply(with: old, &budget) }
    if isAllowed, !reply.isError { set(key, to: value) }
    return reply
  }

  private mutating func add(_ amount: Int64, to key: Key) -> RedisReply {
    guard let number = Int64(redis: self[key] ?? [0x30]) else { return .notAnInteger }
    let (sum, overflows) = number.addingReportingOverflow(amount)
    guard !overflows else { return .error("ERR increment or decrement would overflow") }
    set(key, to: Array(String(sum).utf8))
    return .integer(Int(sum))
  }

  // MARK: Listing keys

  private func keys(matching pattern: [UInt8], _ budget: inout CommandBudget) -> RedisReply {
    // Fail early if the minimum cost of visiting every key exceeds the budget.
    guard count * CommandBudget.stepsPerKey <= budget.steps else { return .tooManyKeys }
    var found = KeyList()
    for partition in partitions {
      guard collect(partition, matching: pattern, into: &found, &budget) else { return .tooManyKeys }
    }
    return found.reply
  }

  /// Visits whole partitions, so every key that exists throughout a scan is returned exactly once.
  private func scan(
    from cursor: Int64, matching pattern: [UInt8], count: Int64?, _ budget: inout CommandBudget
  ) -> RedisReply {
    var next = Int(clamping: UInt64(bitPattern: cursor))
    var visited = 0
    var found = KeyList()
    let stopThreshold = budget.steps - CommandBudget.maxSteps / 8
    while next < partitions.count, visited < count ?? 1, budget.steps > stopThreshold {
      guard collect(partitions[next], matching: pattern, into: &found, &budget) else { return .tooManyKeys }
      visited += partitions[next].count
      next += 1
    }
    return .array([.text(next < partitions.count ? "\(next)" : "0"), found.reply])
  }

  /// Adds a partition's matching keys to `found`. Returns false if the budget is exhausted.
  ///
  /// Replies are part of the replicated state, so neither the order of the keys nor the remaining budget may depend on
  /// dictionary order.
  private func collect(
    _ partition: KeyPartition, matching pattern: [UInt8], into found: inout KeyList, _ budget: inout CommandBudget
  ) -> Bool {
    var matches: [Key] = []
    budget.steps -= 1
    for key in partition.buckets.lazy.flatMap({ $0.keys }).map({ $0.bytes }) where budget.steps >= 0 {
      budget.steps -= CommandBudget.stepsPerKey
      if Glob(pattern: pattern).matches(key, steps: &budget.steps) { matches.append(key) }
    }
    guard budget.steps >= 0, budget.spend(bytes: matches.reduce(0) { $0 + $1.count }) else {
      budget.steps = -1
      return false
    }
    // Any fixed order will do, and hashes are faster to compare than keys.
    let order = matches.indices.map { (hash: Self.hash(of: matches[$0]), index: $0) }.sorted {
      $0.hash != $1.hash ? $0.hash < $1.hash : matches[$0.index].lexicographicallyPrecedes(matches[$1.index])
    }
    for (_, index) in order { found.append(matches[index]) }
    return true
  }
}

/// An array reply that encodes each key as it is appended, while the key is still in the CPU cache.
private struct KeyList {
  private var count = 0
  private var bytes: [UInt8] = []

  mutating func append(_ key: [UInt8]) {
    count += 1
    RedisReply.bulk(key).encode(version: 2, into: &bytes)
  }

  var reply: RedisReply { .encoded(Array("*\(count)\r\n".utf8) + bytes) }
}

extension RedisReply {
  fileprivate static let tooLong = RedisReply.error(
    "ERR reply is too large: the limit is \(CommandBudget.maxReplySize) bytes")
  fileprivate static let tooManyKeys = RedisReply.error(
    "ERR matching the keys is too expensive for one command: use SCAN or a simpler pattern")
}
