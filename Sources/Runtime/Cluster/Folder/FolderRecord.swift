import Bytes
import FileDisk
import Foundation
import Persistence
import Vocabulary

/// The contents of the file `owner`: the server that owns the data folder, the options that the folder was written
/// with, and information about the peers. `Notes/reference/formats.md` describes the format.
struct FolderRecord: Equatable {
  static let file = "owner"
  static let format = 2
  /// The format of a folder with a student's `OwnFormat`. The record has the same lines.
  static let openFormFormat = 3
  /// The first line, up to the format number. Format 1 begins with the server's name instead.
  static let signature = "RaftLabs data folder, format "

  var server: ServerID
  var cluster: String
  var groups = 1
  var lesson = 8
  var hasOwnFormat = false
  /// Whether the server starts without a configuration and receives one from its leader.
  var isJoining = false
  var identity: ClusterIdentity
  /// A time at which the lock file existed, in nanoseconds since 1970. A lock file created later is in a copy.
  var lockTime: Int?
  /// The addresses of the other servers.
  var addresses: [ServerID: Address] = [:]
  /// For each server, including this one, its watermark in each group.
  var watermarks: [ServerID: [GroupID: Watermark]] = [:]

  /// For each group, an entry that this server has committed.
  var fingerprints: [GroupID: EntryFingerprint] = [:]

  /// The reason this server must not run, if a peer has reported one. It is stored because that peer may be down at the
  /// next startup.
  var reasonToStop: String?

  /// The record of a new folder.
  init(for configuration: NodeConfiguration, number: UInt64 = .random(in: .min ... .max)) {
    server = configuration.id
    cluster = configuration.cluster
    groups = configuration.groups
    lesson = configuration.lesson
    isJoining = configuration.isJoining
    hasOwnFormat = configuration.ownFormat != nil
    identity = ClusterIdentity(
      founders: configuration.isJoining ? [] : configuration.servers, folders: [configuration.id: number])
  }

  /// The configuration that applies until the log contains one.
  var initialConfiguration: Configuration { isJoining ? .none : Configuration(voters: identity.founders) }

  func save(on disk: inout FileDisk) throws(DiskFailure) { try disk.replace(Self.file, with: bytes) }
}

extension FileDisk {
  /// Replaces a file atomically: a crash leaves either the old contents or the new ones.
  mutating func replace(_ file: String, with bytes: [UInt8]) throws(DiskFailure) {
    let newFile = file + ".new"
    try perform(.cut(newFile, to: 0))
    try perform(.bytes(bytes, of: newFile, at: 0))
    try sync()
    try perform(.rename(newFile, to: file))
    try sync()
  }
}

// MARK: Formats 2 and 3

extension FolderRecord {
  var bytes: [UInt8] {
    func list(_ servers: ServerSet) -> String { servers.map { " \($0.number)" }.joined() }
    var lines = [
      "\(Self.signature)\(hasOwnFormat ? Self.openFormFormat : Self.format)", "server \(server.number)",
      "cluster \(cluster.percentEncoded)",
      "groups \(groups)", "lesson \(lesson)", "joining \(isJoining)", "founders\(list(identity.founders))",
      "established \(identity.isEstablished)", "reset \(identity.reset.time)\(list(identity.reset.survivors))",
    ]
    if let reasonToStop { lines.append("stopped \(reasonToStop.percentEncoded)") }
    if let lockTime { lines.append("lock \(lockTime)") }
    for id in ServerSet(first: 64) {
      if let number = identity.folders[id] { lines.append("folder \(id.number) \(number)") }
      if let address = addresses[id] { lines.append("address \(id.number) \(address.description.percentEncoded)") }
      for (group, watermark) in (watermarks[id] ?? [:]).sorted(by: { $0.key < $1.key }) {
        lines.append("watermark \(id.number) \(group) \(watermark.term) \(watermark.index)")
      }
    }
    for (group, entry) in fingerprints.sorted(by: { $0.key < $1.key }) {
      lines.append("entry \(group) \(entry.index) \(entry.checksum)")
    }
    let body = Array((lines.joined(separator: "\n") + "\n").utf8)
    return body + Self.checksumLine(of: body[...])
  }

  private static func checksumLine(of body: ArraySlice<UInt8>) -> [UInt8] {
    var checksum = Checksum()
    checksum.add(body)
    return Array("checksum \(checksum.value)\n".utf8)
  }

  /// The format of a file, or nil if it does not begin with the signature.
  static func format(of bytes: [UInt8]) -> Int? {
    guard bytes.starts(with: signature.utf8) else { return nil }
    let digits = bytes.dropFirst(signature.utf8.count).prefix { (0x30...0x39).contains($0) }
    return Int(String(decoding: digits, as: UTF8.self))
  }

  /// Reads a file of format 2 or 3.
  init(decoding bytes: [UInt8]) throws(Undecodable) {
    let end = (bytes.dropLast().lastIndex(of: 0x0A) ?? -1) + 1
    guard bytes[end...].elementsEqual(Self.checksumLine(of: bytes[..<end])) else {
      throw Undecodable("its checksum is wrong")
    }
    server = 1
    cluster = ""
    identity = ClusterIdentity(folders: [:])
    hasOwnFormat = Self.format(of: bytes) == Self.openFormFormat
    for line in bytes[..<end].split(separator: 0x0A).dropFirst() {
      var fields = FieldReader(rest: line.split(separator: 0x20).map { String(decoding: $0, as: UTF8.self) }[...])
      try read(&fields)
    }
    guard identity.folders[server] != nil, groups >= 1 else { throw Undecodable("it is incomplete") }
  }

  private mutating func read(_ fields: inout FieldReader) throws(Undecodable) {
    switch try fields.next() as String {
    case "server": server = try fields.server()
    case "cluster": cluster = fields.text()
    case "groups": groups = try fields.next()
    case "lesson": lesson = try fields.next()
    case "joining": isJoining = try fields.next()
    case "founders": identity.founders = try fields.servers()
    case "established": identity.isEstablished = try fields.next()
    case "reset": identity.reset = ClusterIdentity.Reset(time: try fields.next(), survivors: try fields.servers())
    case "stopped": reasonToStop = fields.text()
    case "lock": lockTime = try fields.next() as Int
    case "folder":
      let id = try fields.server()
      identity.folders[id] = try fields.next() as UInt64
    case "address":
      let id = try fields.server()
      addresses[id] = try? Address(fields.text())
    case "watermark":
      let id: ServerID = try fields.server()
      let group: GroupID = try fields.next()
      watermarks[id, default: [:]][group] = Watermark(term: Term(try fields.next()), index: Index(try fields.next()))
    case "entry":
      let group: GroupID = try fields.next()
      fingerprints[group] = EntryFingerprint(index: Index(try fields.next()), checksum: try fields.next())
    case let key: throw Undecodable("it has an unknown line, \"\(key.printable)\"")
    }
  }
}

/// Reads the space-separated fields of a line.
private struct FieldReader {
  var rest: ArraySlice<String>

  mutating func next<Value: LosslessStringConvertible>() throws(Undecodable) -> Value {
    guard let value = rest.popFirst().flatMap(Value.init) else { throw Undecodable("a line has an invalid value") }
    return value
  }

  mutating func text() -> String { rest.popFirst()?.removingPercentEncoding ?? "" }

  mutating func server() throws(Undecodable) -> ServerID {
    guard let id = ServerID(exactly: try next()) else { throw Undecodable("a line has an invalid server number") }
    return id
  }

  mutating func servers() throws(Undecodable) -> ServerSet {
    var servers = ServerSet()
    while !rest.isEmpty { servers.insert(try server()) }
    return servers
  }
}
