import Bytes
import Digest
import Vocabulary

/// One end of the exchange in which two processes prove to each other that they know the password, without sending it.
///
///     dialer   → challenge (32 random bytes)
///     acceptor → challenge
///     dialer   → proof (HMAC-SHA256 of its role, the acceptor's id and both challenges)
///     acceptor → proof
///
/// The dialer goes first, so that connecting to a server yields nothing from which to guess the password offline. The
/// frames that follow are neither encrypted nor signed.
struct Handshake {
  enum Role: UInt8 { case dialer, acceptor }

  /// Whether the peer is authenticated. Always true if there is no password.
  private(set) var isComplete: Bool
  private let role: Role
  private let acceptor: ServerID
  private let password: Password?
  private let challenge: [UInt8]
  private var otherChallenge: [UInt8]?

  init(as role: Role, acceptor: ServerID, password: Password?) {
    self.role = role
    self.acceptor = acceptor
    self.password = password
    isComplete = password == nil
    challenge = password == nil ? [] : (0..<32).map { _ in .random(in: .min ... .max) }
  }

  /// The dialer's first frame.
  var opening: PeerFrame { .challenge(challenge) }

  /// Handles a frame of an incomplete handshake, and returns the reply, if there is one.
  mutating func receive(_ frame: PeerFrame) throws(Undecodable) -> PeerFrame? {
    switch frame {
    case .challenge(let other) where otherChallenge == nil && other.count == challenge.count:
      otherChallenge = other
      return role == .dialer ? .proof(proof(of: .dialer)) : opening
    case .proof(let other) where otherChallenge != nil:
      guard other.equalsInConstantTime(proof(of: role == .dialer ? .acceptor : .dialer)) else {
        throw Undecodable("the password is wrong, or the server at this address is not the expected one")
      }
      isComplete = true
      return role == .acceptor ? .proof(proof(of: .acceptor)) : nil
    default: throw Undecodable("a password is required")
    }
  }

  private func proof(of prover: Role) -> [UInt8] {
    let other = otherChallenge ?? []
    let challenges = role == .dialer ? challenge + other : other + challenge
    return SHA256.hmac(of: [prover.rawValue, UInt8(acceptor.number)] + challenges, key: password?.bytes ?? [])
  }
}
