/// The supported Redis commands. Client libraries use `COMMAND` to find out which arguments are keys.
enum RedisCatalog {
  struct Entry: Sendable {
    /// The number of arguments, including the name. A negative number is a minimum.
    let arity: Int
    /// The positions of the first and last keys, and the step between keys.
    var keys = (first: 0, last: 0, step: 0)
    let parse: @Sendable (_ arguments: [[UInt8]]) -> RedisCommand

    func accepts(argumentCount: Int) -> Bool { arity < 0 ? argumentCount >= -arity : argumentCount == arity }
  }

  static let entries: [String: Entry] = keyCommands.merging(otherCommands) { first, _ in first }

  private static let keyCommands: [String: Entry] = [
    "GET": oneKey(2, .get), "GETDEL": oneKey(2, .getDelete), "STRLEN": oneKey(2, .length), "TYPE": oneKey(2, .type),
    "APPEND": oneKey(3, .append), "INCR": oneKey(2, .add, number: 1), "DECR": oneKey(2, .add, number: -1),
    "SETNX": oneKey(3, .set, number: KeyCommand.SetOptions([.ifAbsent, .returnsCount]).rawValue),
    "SET": Entry(arity: -3, keys: (1, 1, 1), parse: RedisCommand.set),
    "INCRBY": Entry(arity: 3, keys: (1, 1, 1)) { .add($0, sign: 1) },
    "DECRBY": Entry(arity: 3, keys: (1, 1, 1)) { .add($0, sign: -1) },
    "MGET": manyKeys(.getMany), "EXISTS": manyKeys(.exists), "DEL": manyKeys(.delete),
    "MSET": Entry(arity: -3, keys: (1, -1, 2), parse: RedisCommand.setMany),
    "WATCH": Entry(arity: -2, keys: (1, -1, 1), parse: RedisCommand.watch),
    "DBSIZE": Entry(arity: 1) { _ in .store(KeyCommand(.count)) },
    "KEYS": Entry(arity: 2) { .store(KeyCommand(.keys, $0)) },
    "SCAN": Entry(arity: -2, parse: RedisCommand.scan), "FLUSHDB": Entry(arity: -1, parse: RedisCommand.flush),
  ]

  private static let otherCommands: [String: Entry] = [
    "MULTI": Entry(arity: 1) { _ in .multi }, "EXEC": Entry(arity: 1) { _ in .exec },
    "DISCARD": Entry(arity: 1) { _ in .discard }, "UNWATCH": Entry(arity: 1) { _ in .unwatch },
    "PING": Entry(arity: -1, parse: RedisCommand.ping), "ECHO": Entry(arity: 2) { .reply(.bulk($0[0])) },
    "SELECT": Entry(arity: 2, parse: RedisCommand.selectGroup), "QUIT": Entry(arity: -1) { _ in .quit },
    "AUTH": Entry(arity: -2, parse: RedisCommand.authenticate),
    "HELLO": Entry(arity: -1, parse: RedisCommand.parseHello),
    "CLIENT": Entry(arity: -2, parse: RedisCommand.client), "CONFIG": Entry(arity: -2, parse: RedisCommand.config),
    "COMMAND": Entry(arity: -1, parse: command), "INFO": Entry(arity: -1, parse: RedisCommand.info),
    "RAFT": Entry(arity: -2, parse: RedisCommand.parseAdmin),
  ]

  private static func oneKey(_ arity: Int, _ operation: KeyCommand.Operation, number: Int64 = 0) -> Entry {
    Entry(arity: arity, keys: (1, 1, 1)) { .store(KeyCommand(operation, $0, number: number)) }
  }

  private static func manyKeys(_ operation: KeyCommand.Operation) -> Entry {
    Entry(arity: -2, keys: (1, -1, 1)) { .store(KeyCommand(operation, $0)) }
  }

  private static let names = entries.keys.sorted()
  private static let descriptions = RedisReply.array(names.map(description))

  /// `COMMAND DOCS` is not supported, so redis-cli uses its own help.
  private static func command(_ arguments: [[UInt8]]) -> RedisCommand {
    switch (arguments.first?.keyword, arguments.count) {
    case (nil, _), ("INFO", 1): .reply(descriptions)
    case ("INFO", _): .reply(.array(arguments.dropFirst().map { description(of: $0.keyword) }))
    case ("COUNT", 1): .reply(.integer(names.count))
    case ("LIST", 1): .reply(.array(names.map { .text($0.lowercased()) }))
    default: .unknown("subcommand", arguments[0])
    }
  }

  /// Flags and categories are empty.
  private static func description(of name: String) -> RedisReply {
    guard let entry = entries[name] else { return .bulk(nil) }
    let keys = [entry.keys.first, entry.keys.last, entry.keys.step].map(RedisReply.integer)
    return .array([.text(name.lowercased()), .integer(entry.arity), .set([])] + keys + [.set([])])
  }
}
