import Bytes
import KeyValue
import Persistence
import Vocabulary
import Wire

/// The storage format of a journal or a service in open form, which the student designs and may change at any time.
///
/// Code that opens a folder in another format could mistake it for an empty log. The host cannot rely on a version
/// number, so each folder has samples of the code that wrote it, and opens only with code that can read them.
package struct OwnFormat: Sendable {
  /// The prefix of the server's files.
  static let prefix = "own-"
  /// The file with the samples of the first and the latest code that used the folder.
  static let file = "samples"

  private let sample: DiskImage
  private let check: @Sendable (DiskImage) throws(BootFailure) -> Void

  /// The format of the journal and the service that this program was built with.
  package init() throws(ClusterFailure) { try self.init(of: Durable<ServiceServer<RedisStore, SampleLog>>.self) }

  init<Server: RaftServer>(of type: Server.Type) throws(ClusterFailure) {
    check = { sample throws(BootFailure) in try FormatSample<Server>.check(sample) }
    do throws(BootFailure) {
      sample = try FormatSample<Server>.written()
      try check(sample)
    } catch {
      throw ClusterFailure("a restart would lose data, because your code cannot read what it has written: \(error)")
    }
  }

  /// Checks a folder's samples, and returns the new contents of their file. `stored` is nil for a new folder.
  func samples(replacing stored: [UInt8]?) throws(BootFailure) -> [UInt8] {
    guard let stored else { return Samples(first: sample, latest: sample).encoded }
    guard let old = try? Samples(decoding: stored) else { throw BootFailure("the file \"\(Self.file)\" is damaged") }
    try check(old.first)
    try check(old.latest)
    return Samples(first: old.first, latest: sample).encoded
  }

  /// The message that refuses a feature.
  package static func refusal(of feature: String) -> String {
    "\(feature) requires the course's storage format, but a journal (lab 3) or service (lab 6) in open form has its own"
  }
}

private struct Samples {
  let first: DiskImage
  let latest: DiskImage
}

extension Samples: WireValue {
  func encode(into bytes: inout [UInt8]) {
    first.encode(into: &bytes)
    latest.encode(into: &bytes)
  }

  init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(first: try reader.value(), latest: try reader.value())
  }
}
