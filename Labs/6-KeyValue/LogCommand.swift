import Bytes
import Vocabulary

/// A client's request, in the form in which the service stores it in the log.
///
/// The entry includes the leader's time, and sessions expire by that time alone. If each server used its own clock,
/// servers would disagree about which sessions exist. For the same reason, an entry that opens a session includes the
/// leader's session limits.
public struct LogCommand: Hashable, Sendable {
  /// What the entry does when it is applied.
  public enum Call: Hashable, Sendable {
    /// Opens a session. These limits apply to all sessions from this entry onward.
    case open(SessionLimits)
    /// Executes a command in the given session.
    case command([UInt8], in: Request.Session)
  }

  /// The leader's time when it proposed the entry, in whole milliseconds since the log began.
  public let time: Duration
  /// The client's request number.
  public let number: UInt64
  /// What the entry does when it is applied.
  public let call: Call

  /// Creates the log command for a request.
  public init(_ request: Request, at time: Duration, limits: SessionLimits) {
    self.time = time
    number = request.number
    switch request.call {
    case .open: call = .open(limits)
    case .command(let command, let session): call = .command(command, in: session)
    }
  }
}

// Encoding: the time, the request number, a one-byte kind, and a payload that depends on the kind.

extension LogCommand {
  private enum Kind {
    static let open: UInt8 = 1
    static let command: UInt8 = 2
  }

  /// The maximum time of an entry, in milliseconds (about 1,100 years).
  private static let latestTime: Int64 = 1 << 45

  /// The encoded command, as stored in the log.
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

  /// Decodes a log command, or returns nil if the bytes are malformed. The log can contain arbitrary bytes, because a
  /// program can call `propose` directly and bypass the service.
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
  /// Appends the encoded session limits.
  mutating func append(limits: SessionLimits) {
    append(number: limits.lifetime.milliseconds)
    append(number: UInt64(limits.count))
    append(number: UInt64(limits.resultSize))
  }
}

extension ByteReader {
  /// Reads session limits.
  mutating func limits() throws(Undecodable) -> SessionLimits {
    let lifetime = Duration.milliseconds(try number() as Int64)
    let count = Int(clamping: try number() as UInt64)
    let resultSize = Int(clamping: try number() as UInt64)
    guard SessionLimits.allowedLifetimes.contains(lifetime) else {
      throw Undecodable("the session lifetime \(lifetime) is out of range")
    }
    guard count >= 1 else { throw Undecodable("the maximum number of sessions is 0") }
    return SessionLimits(lifetime: lifetime, count: count, resultSize: resultSize)
  }
}

extension Duration {
  /// Whole milliseconds.
  var milliseconds: Int64 { components.seconds * 1000 + components.attoseconds / 1_000_000_000_000_000 }
}
