import Vocabulary

/// How the viewer and the terminal display a lesson's servers. Whatever is not set here is displayed as for Raft.
///
/// A recording contains its presentation, so the viewer needs to know no lesson.
public struct Presentation: Sendable {
  /// A symbol that the viewer draws.
  public enum Symbol: String, Sendable {
    case timer, vote, heartbeat, entries, message, reply, refusal, uncommitted, committed, lostMessage, cutLink
  }

  /// A place where the display has a text.
  public enum Caption: String, Sendable {
    /// The explanation above the logs.
    case logs
    /// The sentence that tells a user of the playground what to try.
    case invitation
    /// The words for an entry above a server's commit index, and for one at or below it.
    case uncommitted, committed
    /// The heading of the commit index's column, of at most six letters.
    case commitIndex
  }

  /// One labelled value of a server's state; see `Simulation.details`.
  public struct Field: Hashable, Sendable {
    /// What the value is.
    public let label: String
    /// The value.
    public let text: String

    /// Creates a field.
    public init(_ label: String, _ text: String) {
      self.label = label
      self.text = text
    }
  }

  /// A button in the menu of a server.
  public struct Action: Hashable, Sendable {
    /// The button's text.
    public let label: String
    /// The playground command. `{server}` stands for the selected server, and `{value}` for an unused value.
    public let command: String
    /// Whether the button appears only in the expert view.
    public let isExpert: Bool

    /// Creates an action.
    public init(_ label: String, _ command: String, isExpert: Bool = false) {
      self.label = label
      self.command = command
      self.isExpert = isExpert
    }
  }

  /// The legend, if it differs from Raft's.
  public var legend: [(symbol: Symbol, text: String)] = []
  /// The texts that differ from Raft's.
  public var captions: [(caption: Caption, text: String)] = []
  /// Whether the servers send messages to each other. If not, no links are drawn, and none can be cut.
  public var hasPeerLinks = true
  /// Whether the servers have timers. If not, nothing happens while the clients are idle.
  public var hasTimers = true
  /// Whether a server's commit index survives a crash.
  public var persistsCommitIndex = false
  /// Returns a few characters to display in an entry's cell, or nil for the default.
  public var entryLabel: @Sendable (Entry) -> String? = { _ in nil }
  /// Returns the term and a label of the entries that a client's request carries, or nil if it carries none.
  public var entriesInRequest: @Sendable (Request) -> (term: Term, label: String)? = { _ in nil }

  /// Creates the presentation of Raft servers.
  public init() {}

  /// Returns a caption's text, if it differs from Raft's.
  public func text(for caption: Caption) -> String? { captions.first { $0.caption == caption }?.text }
}
