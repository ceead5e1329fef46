import Bytes
import Vocabulary

// The binary encodings of the protocol's types. An enumeration begins with one byte for its case.

extension ShardRequest: ShardValue {
  /// The encoded request.
  public var bytes: [UInt8] { encoding }

  /// Decodes a request. Returns nil if the bytes are malformed.
  public init?(bytes: [UInt8]) { try? self.init(decoding: bytes) }

  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .register: bytes.append(1)
    case .query: bytes.append(2)
    case .begin(let map, let call):
      bytes.append(3)
      map.encode(into: &bytes)
      call.encode(into: &bytes)
    case .finish(let version):
      bytes.append(4)
      bytes.append(integer: version)
    case .get(let shard, let command):
      bytes.append(5)
      bytes.append(integer: shard)
      bytes.append(block: command)
    case .write(let shard, let command, let call):
      bytes.append(6)
      bytes.append(integer: shard)
      bytes.append(block: command)
      call.encode(into: &bytes)
    case .status: bytes.append(7)
    case .freeze(let shard, let version):
      bytes.append(8)
      bytes.append(integer: shard)
      bytes.append(integer: version)
    case .install(let shard, let version, let contents):
      bytes.append(9)
      bytes.append(integer: shard)
      bytes.append(integer: version)
      bytes.append(block: contents)
    case .delete(let shard, let version):
      bytes.append(10)
      bytes.append(integer: shard)
      bytes.append(integer: version)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 1: self = .register
    case 2: self = .query
    case 3: self = .begin(try ShardMap(from: &reader), try CallID(from: &reader))
    case 4: self = .finish(version: try reader.integer())
    case 5: self = .get(shard: try reader.shard(), command: try reader.block())
    case 6: self = .write(shard: try reader.shard(), command: try reader.block(), try CallID(from: &reader))
    case 7: self = .status
    case 8: self = .freeze(shard: try reader.shard(), version: try reader.integer())
    case 9: self = .install(shard: try reader.shard(), version: try reader.integer(), contents: try reader.block())
    case 10: self = .delete(shard: try reader.shard(), version: try reader.integer())
    case let kind: throw Undecodable("unknown ShardRequest kind \(kind)")
    }
  }
}

extension ShardReply: ShardValue {
  /// The encoded reply.
  public var bytes: [UInt8] { encoding }

  /// Decodes a reply. Returns nil if the bytes are malformed.
  public init?(bytes: [UInt8]) { try? self.init(decoding: bytes) }

  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .registered(let caller):
      bytes.append(1)
      bytes.append(integer: caller)
    case .maps(let maps):
      bytes.append(2)
      maps.encode(into: &bytes)
    case .version(let version):
      bytes.append(3)
      bytes.append(integer: version)
    case .conflict: bytes.append(4)
    case .result(let result):
      bytes.append(5)
      bytes.append(block: result)
    case .wrongGroup: bytes.append(6)
    case .expired: bytes.append(7)
    case .slots(let slots):
      bytes.append(8)
      bytes.append(list: slots)
    case .contents(let contents):
      bytes.append(9)
      bytes.append(block: contents)
    case .moved: bytes.append(10)
    case .ok: bytes.append(11)
    case .stale: bytes.append(12)
    case .rejected: bytes.append(13)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 1: self = .registered(try reader.integer())
    case 2: self = .maps(try DirectoryMaps(from: &reader))
    case 3: self = .version(try reader.integer())
    case 4: self = .conflict
    case 5: self = .result(try reader.block())
    case 6: self = .wrongGroup
    case 7: self = .expired
    case 8: self = .slots(try reader.list())
    case 9: self = .contents(try reader.block())
    case 10: self = .moved
    case 11: self = .ok
    case 12: self = .stale
    case 13: self = .rejected
    case let kind: throw Undecodable("unknown ShardReply kind \(kind)")
    }
  }
}

extension ShardCommand: ShardValue {
  /// The encoded command.
  public var bytes: [UInt8] { encoding }

  /// Decodes a command. Returns nil if the bytes are malformed.
  public init?(bytes: [UInt8]) { try? self.init(decoding: bytes) }

  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .store(let command):
      bytes.append(1)
      bytes.append(block: command)
    case .admin(let command):
      bytes.append(2)
      command.encode(into: &bytes)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 1: self = .store(try reader.block())
    case 2: self = .admin(try AdminCommand(from: &reader))
    case let kind: throw Undecodable("unknown ShardCommand kind \(kind)")
    }
  }
}

extension AdminCommand: ShardValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .join(let group):
      bytes.append(1)
      group.encode(into: &bytes)
    case .leave(let id):
      bytes.append(2)
      bytes.append(integer: id)
    case .move(let shard, let id):
      bytes.append(3)
      bytes.append(integer: shard)
      bytes.append(integer: id)
    case .resume: bytes.append(4)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 1: self = .join(try ShardGroup(from: &reader))
    case 2: self = .leave(group: try reader.integer())
    case 3: self = .move(shard: try reader.shard(), to: try reader.integer())
    case 4: self = .resume
    case let kind: throw Undecodable("unknown AdminCommand kind \(kind)")
    }
  }
}

extension DirectoryMaps: ShardValue {
  package func encode(into bytes: inout [UInt8]) { bytes.append(list: [current] + (pending.map { [$0] } ?? [])) }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    let maps: [ShardMap] = try reader.list()
    guard (1...2).contains(maps.count) else { throw Undecodable("a directory has \(maps.count) maps") }
    self.init(current: maps[0], pending: maps.dropFirst().first)
  }
}

extension ShardMap: ShardValue {
  package func encode(into bytes: inout [UInt8]) {
    bytes.append(integer: version)
    bytes.append(list: groups)
    bytes.append(integer: owners.count)
    for owner in owners { bytes.append(integer: owner) }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    let version: Int = try reader.integer()
    let groups: [ShardGroup] = try reader.list()
    var owners: [Int] = []
    for _ in 0..<(try reader.integer()) { owners.append(try reader.integer()) }
    self.init(version: version, groups: groups, owners: owners)
    guard owners.count == (version == 0 ? 0 : Self.shards.count), owners.allSatisfy({ group($0) != nil }) else {
      throw Undecodable("map \(version) does not assign every shard to one of its groups")
    }
  }
}

extension ShardGroup: ShardValue {
  package func encode(into bytes: inout [UInt8]) {
    bytes.append(integer: id)
    bytes.append(number: servers.bits)
    bytes.append(integer: addresses.count)
    for address in addresses { bytes.append(block: Array(address.utf8)) }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    let id = try reader.integer()
    let servers = ServerSet(bits: try reader.number())
    var addresses: [String] = []
    for _ in 0..<(try reader.integer()) {
      guard let address = String(utf8: try reader.block()[...]) else { throw Undecodable("an address is not UTF-8") }
      addresses.append(address)
    }
    self.init(id, servers: servers, addresses: addresses)
  }
}

extension CallID: ShardValue {
  package func encode(into bytes: inout [UInt8]) {
    bytes.append(integer: caller)
    bytes.append(integer: sequence)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(caller: try reader.integer(), sequence: try reader.integer())
  }
}

extension SlotStatus: ShardValue {
  package func encode(into bytes: inout [UInt8]) {
    bytes.append(state.rawValue)
    bytes.append(integer: version)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    guard let state = State(rawValue: try reader.byte()) else { throw Undecodable("unknown slot state") }
    self.init(state, version: try reader.integer())
  }
}

extension ByteReader {
  fileprivate mutating func shard() throws(Undecodable) -> Int {
    let shard = try integer()
    guard ShardMap.shards.contains(shard) else { throw Undecodable("there is no shard \(shard)") }
    return shard
  }
}
