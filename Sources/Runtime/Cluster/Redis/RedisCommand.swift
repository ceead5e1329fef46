/// A Redis request whose name and arguments have been validated.
enum RedisCommand {
  /// A command for the store.
  case store(KeyCommand)
  /// A command whose reply is already known. An error here is one that Redis reports at execution time.
  case reply(RedisReply)
  /// A command that is unknown, unsupported, or has the wrong number of arguments. In a transaction, this error makes
  /// `EXEC` fail.
  case rejected(String, name: String = "")
  case multi, exec, discard, unwatch
  case watch([[UInt8]])
  case auth(Credentials)
  /// Selects a version of the protocol, 2 or 3.
  case hello(version: Int?, credentials: Credentials?, name: [UInt8]?)
  /// An `AUTH` or a `HELLO` with invalid arguments.
  case invalidLogin(RedisReply)
  case setName([UInt8]), getName
  /// Selects another database, that is, another group.
  case select(GroupID)
  /// `CONFIG GET`, with the names in upper case.
  case parameters(Set<String>)
  /// An admin command.
  case admin(AdminCommand, isInfo: Bool)
  case quit
  /// A protocol error. The rest of the input cannot be parsed.
  case invalid(String)

  struct Credentials {
    let user: [UInt8]?
    let password: [UInt8]
  }

  init(_ request: RedisRequest) {
    let name = request.arguments[0].keyword
    guard let entry = RedisCatalog.entries[name] else {
      // A web page can make a browser send an HTTP request to this port, with Redis commands in its body.
      let isHTTP = name == "POST" || name == "HOST:"
      self =
        isHTTP ? .invalid("this port is for Redis clients, not for HTTP") : .unknown("command", request.arguments[0])
      return
    }
    guard entry.accepts(argumentCount: request.arguments.count) else {
      self = .rejected(Self.arityError(name), name: name)
      return
    }
    self = entry.parse(Array(request.arguments.dropFirst()))
    if case .store(let command) = self, let error = command.sizeError { self = .rejected("ERR \(error)") }
  }

  static func unknown(_ kind: String, _ name: [UInt8]) -> RedisCommand {
    let name = String(decoding: name.prefix(64), as: UTF8.self)
    return .rejected("ERR unknown \(kind) '\(name)'; COMMAND LIST shows the supported commands")
  }

  static func arityError(_ name: String) -> String {
    "ERR wrong number of arguments for '\(name.lowercased())' command"
  }
}

// MARK: Key commands

extension RedisCommand {
  static func set(_ arguments: [[UInt8]]) -> RedisCommand {
    var options: KeyCommand.SetOptions = []
    for option in arguments.dropFirst(2) {
      switch option.keyword {
      case "NX" where !options.contains(.ifPresent): options.insert(.ifAbsent)
      case "XX" where !options.contains(.ifAbsent): options.insert(.ifPresent)
      case "GET": options.insert(.returnsOldValue)
      case "KEEPTTL": break
      case "EX", "PX", "EXAT", "PXAT":
        return .rejected("ERR key expiration is not supported; SET accepts only NX, XX, GET and KEEPTTL")
      default: return .reply(.syntaxError)
      }
    }
    return .store(KeyCommand(.set, arguments.count == 2 ? arguments : Array(arguments[..<2]), number: options.rawValue))
  }

  static func setMany(_ arguments: [[UInt8]]) -> RedisCommand {
    arguments.count % 2 == 0 ? .store(KeyCommand(.setMany, arguments)) : .reply(.error(arityError("MSET")))
  }

  static func add(_ arguments: [[UInt8]], sign: Int64) -> RedisCommand {
    guard let amount = Int64(redis: arguments[1]) else { return .reply(.notAnInteger) }
    guard sign > 0 || amount != .min else { return .reply(.error("ERR decrement would overflow")) }
    return .store(KeyCommand(.add, [arguments[0]], number: sign * amount))
  }

  static func flush(_ arguments: [[UInt8]]) -> RedisCommand {
    let isValid = arguments.count <= 1 && arguments.allSatisfy { $0.keyword == "SYNC" || $0.keyword == "ASYNC" }
    return isValid ? .store(KeyCommand(.flush)) : .reply(.syntaxError)
  }

  static func scan(_ arguments: [[UInt8]]) -> RedisCommand {
    let text = String(decoding: arguments[0], as: UTF8.self)
    // Redis reads the cursor with strtoul.
    guard let cursor = text.isEmpty ? 0 : Int64(text) ?? UInt64(text).map(Int64.init(bitPattern:)) else {
      return .reply(.error("ERR invalid cursor"))
    }
    var pattern = Array("*".utf8)
    var count = Array("10".utf8)
    var wantsStrings = true
    for index in stride(from: 1, to: arguments.count, by: 2) {
      guard index + 1 < arguments.count else { return .reply(.syntaxError) }
      let value = arguments[index + 1]
      switch arguments[index].keyword {
      case "MATCH": pattern = value
      case "TYPE": wantsStrings = value.keyword == "STRING"
      case "COUNT":
        guard let number = Int64(redis: value) else { return .reply(.notAnInteger) }
        guard number >= 1 else { return .reply(.syntaxError) }
        count = value
      default: return .reply(.syntaxError)
      }
    }
    guard wantsStrings else { return .reply(.array([.text("0"), .array([])])) }
    return .store(KeyCommand(.scan, [pattern, count], number: cursor))
  }
}

// MARK: Connection and server commands

extension RedisCommand {
  static func ping(_ arguments: [[UInt8]]) -> RedisCommand {
    .reply(arguments.count > 1 ? .error(arityError("PING")) : arguments.first.map { .bulk($0) } ?? .simple("PONG"))
  }

  static func selectGroup(_ arguments: [[UInt8]]) -> RedisCommand {
    Int64(redis: arguments[0]).map { .select(GroupID($0)) } ?? .reply(.notAnInteger)
  }

  static func authenticate(_ arguments: [[UInt8]]) -> RedisCommand {
    guard arguments.count <= 2, let password = arguments.last else { return .invalidLogin(.syntaxError) }
    return .auth(Credentials(user: arguments.dropLast().first, password: password))
  }

  static func parseHello(_ arguments: [[UInt8]]) -> RedisCommand {
    var rest = arguments[...]
    guard let first = rest.popFirst() else { return .hello(version: nil, credentials: nil, name: nil) }
    guard let version = Int64(redis: first) else {
      return .invalidLogin(.error("ERR Protocol version is not an integer or out of range"))
    }
    guard version == 2 || version == 3 else { return .invalidLogin(.error("NOPROTO unsupported protocol version")) }
    var credentials: Credentials?
    var name: [UInt8]?
    while let option = rest.popFirst() {
      if option.keyword == "AUTH", rest.count >= 2 {
        credentials = Credentials(user: rest.removeFirst(), password: rest.removeFirst())
      } else if option.keyword == "SETNAME", let value = rest.popFirst() {
        if let error = nameError(value) { return .invalidLogin(error) }
        name = value
      } else {
        return .invalidLogin(
          .error("ERR Syntax error in HELLO option '\(String(decoding: option.prefix(64), as: UTF8.self))'"))
      }
    }
    return .hello(version: Int(version), credentials: credentials, name: name)
  }

  /// The subcommands that client libraries send as they connect.
  static func client(_ arguments: [[UInt8]]) -> RedisCommand {
    switch (arguments[0].keyword, arguments.count) {
    case ("SETNAME", 2): nameError(arguments[1]).map { .reply($0) } ?? .setName(arguments[1])
    case ("GETNAME", 1): .getName
    case ("SETINFO", 3): .reply(.ok)
    case ("SETNAME", _), ("GETNAME", _), ("SETINFO", _): .rejected(arityError("CLIENT|\(arguments[0].keyword)"))
    default: .unknown("subcommand", arguments[0])
    }
  }

  private static func nameError(_ name: [UInt8]) -> RedisReply? {
    guard name.count <= 1024 else { return .error("ERR client name is too long: the limit is 1024 bytes") }
    guard name.contains(where: { $0 < 0x21 || $0 > 0x7E }) else { return nil }
    return .error("ERR Client names cannot contain spaces, newlines or special characters.")
  }

  /// Supports only the parameters that redis-benchmark and `redis-cli --stat` query.
  static func config(_ arguments: [[UInt8]]) -> RedisCommand {
    guard arguments[0].keyword == "GET" else { return .unknown("subcommand", arguments[0]) }
    guard arguments.count > 1 else { return .rejected(arityError("CONFIG|GET")) }
    return .parameters(Set(arguments.dropFirst().map(\.keyword)))
  }

  /// The Redis version that the replies imitate. Client libraries choose commands by it.
  static let redisVersion = "7.0.0"
  static let serverInfo = "redis_version:\(redisVersion)\r\nredis_mode:standalone\r\n"

  /// Answers the two sections that client libraries check, and anything else with the Raft status. Every server accepts
  /// writes, so each is a master to Redis clients.
  static func info(_ arguments: [[UInt8]]) -> RedisCommand {
    let sections = [
      "SERVER": "# Server\r\n\(serverInfo)", "REPLICATION": "# Replication\r\nrole:master\r\nconnected_slaves:0\r\n",
    ]
    let names = Set(arguments.map(\.keyword))
    guard !names.isEmpty, names.isSubset(of: sections.keys) else { return .admin(.status, isInfo: true) }
    return .reply(.verbatim(names.sorted(by: >).compactMap { sections[$0] }.joined(separator: "\r\n")))
  }

  static func parseAdmin(_ arguments: [[UInt8]]) -> RedisCommand {
    AdminCommand(arguments.map { String(decoding: $0, as: UTF8.self) }).map { .admin($0, isInfo: false) }
      ?? .rejected("ERR \(AdminCommand.usage)")
  }
}

extension [UInt8] {
  /// A command or option name, with ASCII letters in upper case. It is truncated to 32 bytes; no valid name is longer.
  var keyword: String {
    let length = Swift.min(count, 32)
    return String(unsafeUninitializedCapacity: length) { text in
      for index in 0..<length { text[index] = (0x61...0x7A).contains(self[index]) ? self[index] - 0x20 : self[index] }
      return length
    }
  }
}
