import Vocabulary

/// A message between servers, with its sender and receiver.
public struct Envelope: Hashable, Sendable {
  /// The message's sequence number within the run. Duplicates share the number of the original.
  public let number: Int
  /// The sending server.
  public let sender: ServerID
  /// The destination server.
  public let receiver: ServerID
  /// The message.
  public let message: Message
}

/// A request from a client to a server, or a response from a server to a client.
public struct ClientEnvelope: Hashable, Sendable {
  /// The payload of a client envelope.
  public enum Content: Hashable, Sendable {
    /// A request from the client to the server.
    case request(Request)
    /// A response from the server to the client.
    case response(Response)
  }

  /// The message's sequence number within the run. Duplicates share the number of the original.
  public let number: Int
  /// The client that sends the request or receives the response.
  public let client: ClientID
  /// The server that receives the request or sends the response.
  public let server: ServerID
  /// The request or response.
  public let content: Content
}
