import Bytes
import Vocabulary

/// What a service writes into the log for a request.
///
/// The entry carries the leader's time. It is the only clock of a session: servers that went by clocks of their own
/// would not end the same sessions. For the same reason an entry that opens a session carries the leader's limits.
public struct LogCommand: Hashable, Sendable {
  /// What the entry does when it is applied.
  public enum Call: Hashable, Sendable {
    /// Opens a session. From here on these limits hold for all sessions.
    case open(SessionLimits)
    /// Executes a command in this session.
    case command([UInt8], in: Request.Session)
  }

  /// The leader's time when it proposed the entry, in whole milliseconds since the beginning of the log.
  public let time: Duration
  /// The number of the client's call.
  public let number: UInt64
  /// What the entry does when it is applied.
  public let call: Call

  /// The entry for a request.
  public init(_ request: Request, at time: Duration, limits: SessionLimits) {
    self.time = time
    number = request.number
    switch request.call {
    case .open: call = .open(limits)
    case .command(let command, let session): call = .command(command, in: session)
    }
  }
}

// An entry as bytes: the time, the number of the call, one byte for its kind, and the rest as the kind says.

extension LogCommand {
  private enum Kind {
    static let open: UInt8 = 1
    static let command: UInt8 = 2
  }

  /// The latest time that an entry can have, in milliseconds: some thousand years.
  private static let latestTime: Int64 = 1 << 45

  /// The bytes that go into the log.
  public var bytes: [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(number: time.milliseconds)
    bytes.append(number: number)
    switch call {
    case .open(let limits):
      bytes.append(Kind.open)
      bytes.append(limits: limits)
    case .command(let command, let session):
      bytes.append(Kind.command)
      bytes.append(number: session.number)
      bytes += command
    }
    return bytes
  }

  /// Reads an entry. Nil for bytes that no service has written: a program that proposes without the service can write
  /// anything.
  public init?(_ bytes: [UInt8]) {
    do throws(Undecodable) {
      var reader = ByteReader(bytes[...])
      let milliseconds: Int64 = try reader.number()
      guard (0...Self.latestTime).contains(milliseconds) else { return nil }
      time = .milliseconds(milliseconds)
      number = try reader.number()
      switch try reader.byte() {
      case Kind.open:
        call = .open(try reader.limits())
      case Kind.command:
        let session = Index(try reader.number())
        call = .command(reader.remainder(), in: session)
      default:
        return nil
      }
      guard reader.isAtEnd else { return nil }
    } catch {
      return nil
    }
  }
}

extension [UInt8] {
  /// Appends the limits of sessions.
  mutating func append(limits: SessionLimits) {
    append(number: limits.lifetime.milliseconds)
    append(number: UInt64(limits.count))
    append(number: UInt64(limits.resultSize))
  }
}

extension ByteReader {
  /// The limits of sessions.
  mutating func limits() throws(Undecodable) -> SessionLimits {
    let lifetime = Duration.milliseconds(try number() as Int64)
    let count = Int(clamping: try number() as UInt64)
    let resultSize = Int(clamping: try number() as UInt64)
    guard SessionLimits.allowedLifetimes.contains(lifetime) else {
      throw Undecodable("a session cannot last for \(lifetime)")
    }
    guard count >= 1 else { throw Undecodable("the maximum number of sessions is 0") }
    return SessionLimits(lifetime: lifetime, count: count, resultSize: resultSize)
  }
}

extension Duration {
  /// Whole milliseconds.
  var milliseconds: Int64 { components.seconds * 1000 + components.attoseconds / 1_000_000_000_000_000 }
}
