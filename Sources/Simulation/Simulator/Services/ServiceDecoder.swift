import Bytes
import Vocabulary

/// Decodes the bytes of a service's messages, log entries and snapshots, for both the terminal and the browser. Each
/// function returns nil for bytes in another format.
package struct ServiceDecoder: Sendable {
  package var request: @Sendable (Request) -> RecordData? = { _ in nil }
  package var response: @Sendable (Response) -> RecordData? = { _ in nil }
  /// Returns whether a call's result says that the command was not executed.
  package var isRefusal: @Sendable ([UInt8]) -> Bool = { _ in false }
  /// Returns what a client learns from a response. The viewer labels the client with the text of the highest version.
  package var clientState: @Sendable (Response) -> (text: String, version: Int)? = { _ in nil }
  /// Returns the request that a log entry contains.
  package var loggedRequest: @Sendable (Entry) -> Request? = { _ in nil }
  /// Returns what a request does to a key, if it is executed.
  package var operation: @Sendable (Request) -> ReplicaState.Operation? = { _ in nil }
  /// Decodes the data of a snapshot.
  package var state: @Sendable ([UInt8]) -> ReplicaState? = { _ in nil }
}

extension Request {
  /// Decodes an entry in the format of lesson 6's `LogCommand`, which a lab's open form does not have.
  package init?(loggedIn entry: Entry) {
    guard case .command(let bytes) = entry.content else { return nil }
    var reader = ByteReader(bytes[...])
    do throws(Undecodable) {
      _ = try reader.number() as UInt64
      let number: UInt64 = try reader.number()
      let kind: UInt8 = try reader.byte()
      switch kind {
      case 1 where bytes.count == 17 + 3 * 8: self.init(number: number, .open)
      case 2:
        let session = Index(try reader.number())
        self.init(number: number, .command(reader.remainder(), in: session))
      default: return nil
      }
    } catch {
      return nil
    }
  }
}

extension [UInt8] {
  /// A store's value in a few characters: quoted text, or else its bytes. Appends change the end of a long value, so
  /// that part is kept.
  package var valueInWords: String {
    if let text = valueText { return "\"\(text)\"" }
    return count <= 8 ? "[\(map { "\($0)" }.joined(separator: ", "))]" : "(\(sizeInWords))"
  }

  /// The end of a value as text, or nil if it has control characters.
  package var valueText: String? {
    let end = suffix(40)
    guard end.allSatisfy({ $0 >= UInt8(ascii: " ") }) else { return nil }
    return (end.count < count ? "…" : "") + String(decoding: end.drop(while: UTF8.isContinuation), as: UTF8.self)
  }
}
