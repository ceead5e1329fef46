import Vocabulary

/// Shows the leader that a follower is still working on a snapshot whose chunks have all arrived.
///
/// A leader gives up on a new server that acknowledges nothing for two seconds (lesson 5), and an installation can take
/// longer. The follower therefore acknowledges one more byte of the last chunk whenever the leader retransmits it.
struct InstallationProgress {
  private let snapshot: LogPosition
  /// The offset of the latest request.
  private var offset: Int
  /// The acknowledgments end here, so that a stuck installation cannot block membership changes forever.
  private let limit: Int

  /// With five retransmissions per second, this allows for an installation at 2 MiB/s.
  private static let bytesPerAcknowledgment = (2 << 20) / 5

  init(lastChunk chunk: InstallSnapshot) {
    let size = chunk.offset + chunk.data.count
    snapshot = chunk.snapshot.last
    offset = chunk.offset
    limit = min(size - 1, chunk.offset + size / Self.bytesPerAcknowledgment)
  }

  /// Returns the number of bytes to acknowledge, if any. The leader answers each acknowledgment with a request for the
  /// new offset, so only a repeated request gets one.
  mutating func acknowledgment(of chunk: InstallSnapshot) -> Int? {
    guard chunk.snapshot.last == snapshot, chunk.offset >= offset else { return nil }
    defer { offset = chunk.offset }
    return chunk.offset == offset && offset < limit ? offset + 1 : nil
  }
}
