import Vocabulary

/// How a trace describes servers and the messages of their clients. The defaults suit Raft.
///
/// The simulator sees a request's command only as bytes. A protocol that encodes its own messages in those bytes
/// supplies functions that decode them.
public struct Wording: Sendable {
  /// What to call the servers and their terms instead of Raft's roles and "term", or nil if they are Raft servers.
  public var names: (server: String, term: String)?
  /// How the viewer and the terminal display the servers, or nil to display them as Raft servers.
  public var presentation: Presentation?
  /// Describes a client's request.
  public var request: @Sendable (Request) -> String = { $0.description }
  /// Describes a server's response.
  public var response: @Sendable (Response) -> String = { $0.description }
  /// Describes a command that a user submits to a client.
  public var command: @Sendable ([UInt8]) -> String = { Entry.Content.command($0).description }
  /// Describes an outcome that a client reports to its user.
  public var outcome: @Sendable (CallOutcome) -> String = { $0.description }
  package var decoder = ServiceDecoder()

  /// Creates the default wording.
  public init() {}

  /// Creates the default wording for a playground that draws these subjects.
  ///
  /// - Parameters:
  ///   - prompt: tells the user what to try.
  ///   - setup: see `Presentation.setup`.
  package init(showing subjects: [Presentation.Subject], prompt: String, setup: [String] = []) {
    presentation = Presentation()
    presentation?.subjects = subjects
    presentation?.captions = [(.invitation, prompt)]
    presentation?.setup = setup
  }

  /// What the protocol calls a term.
  package var termName: String { names?.term ?? "term" }

  /// Describes the content of a log entry.
  package func content(of entry: Entry) -> String {
    decoder.loggedRequest(entry).map(request) ?? entry.content.description
  }

  /// Describes a server's role and term, in a phrase that follows its name.
  package func state(_ view: ServerView) -> String {
    names.map { "is a \($0.server) in \($0.term) \(view.term)" } ?? "is \(view.role) in term \(view.term)"
  }
}
