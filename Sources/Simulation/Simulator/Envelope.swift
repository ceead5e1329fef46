import Vocabulary

/// A message between servers that was sent.
public struct Envelope: Hashable, Sendable {
  /// How many messages were sent before it in this run. The copies of a message share its number.
  public let number: Int
  /// The server that sent it.
  public let sender: ServerID
  /// The server that it is sent to.
  public let receiver: ServerID
  /// What was sent.
  public let message: Message
}

/// A client's request that was sent to a server, or a server's response to a client.
public struct ClientEnvelope: Hashable, Sendable {
  /// What was sent.
  public enum Content: Hashable, Sendable {
    /// The client sent this to the server.
    case request(Request)
    /// The server sent this to the client.
    case response(Response)
  }

  /// How many messages were sent before it in this run. The copies of a message share its number.
  public let number: Int
  /// The client that sent the request, or that the response is sent to.
  public let client: ClientID
  /// The server that the request is sent to, or that sent the response.
  public let server: ServerID
  /// What was sent.
  public let content: Content
}
