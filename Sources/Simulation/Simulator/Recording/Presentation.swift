import Vocabulary

/// How the viewer and the terminal display a lesson's servers. Whatever is not set here is displayed as for Raft.
///
/// A recording contains its presentation, so the viewer needs to know no lesson.
public struct Presentation: Sendable {
  /// A symbol that the viewer draws.
  public enum Symbol: String, Sendable {
    case timer, vote, heartbeat, entries, message, reply, refusal, uncommitted, committed, lostMessage, cutLink
    case replicated, filledCell, stripedCell, emptyCell
  }

  /// A place where the display has a text.
  public enum Caption: String, Sendable {
    /// The explanation above the logs.
    case logs
    /// The sentence that tells a user of the playground what to try.
    case invitation
    /// The words for an entry above a server's commit index, and for one at or below it.
    case uncommitted, committed
    /// For servers that are not Raft's, the words for an entry that a majority has stored in the same term. Without
    /// them, such an entry is not marked.
    case replicated
    /// The heading of the commit index's column, of at most six letters.
    case commitIndex
    /// The label below a running server, instead of its role. `{term}` stands for its term.
    case server
  }

  /// An aspect of the servers that the viewer draws only if a lesson asks for it.
  public enum Subject: String, Sendable {
    /// The candidate that each server voted for.
    case votes
    /// The leader's `matchIndex` and `nextIndex` for each follower.
    case progress
    /// What each server has in memory, has written, and has synced.
    case disks
    /// Each group of voters, and whether it has a majority.
    case quorums
    /// The linearizable reads that each server has received and not answered.
    case reads
  }

  /// Something that the viewer draws for a server; see `Simulation.marks`.
  public enum Mark: Hashable, Sendable {
    /// A cell in a table that has a row for each server and a column for each label.
    case field(label: String, text: String)
    /// A bracket below these indexes of the log.
    case span(label: String, text: String, ClosedRange<Index>)
    /// A ring around the server that runs out at a deadline, and a cell with the time that is left.
    case countdown(label: String, until: Instant)
    /// A row of cells in the panel of the server's Raft group, if there are several groups. The panel shows the rows of
    /// the member with the highest commit index.
    case cells(label: String, [Cell])
  }

  /// One cell of `Mark.cells`.
  public struct Cell: Hashable, Sendable {
    /// How a cell is painted.
    public enum Style: String, Sendable {
      case filled, striped, empty
    }

    /// One or two characters.
    public let text: String
    /// Up to three characters below the text.
    public let note: String
    /// How the cell is painted.
    public let style: Style
    /// Selects one of six colors, modulo 6.
    public let color: UInt64

    /// Creates a cell.
    public init(_ text: String, note: String, style: Style, color: UInt64) {
      self.text = text
      self.note = note
      self.style = style
      self.color = color
    }
  }

  /// How the viewer divides the description of a message into labelled fields.
  public struct MessageFormat: Hashable, Sendable {
    /// The name of the message. If it begins with "Refusal", the message is drawn as one.
    public let name: String
    /// The description, with `{label}` in place of each field. Parentheses enclose a part that may be absent.
    public let pattern: String
    /// A few characters to display on the message, which may contain the same placeholders. Empty for a plain symbol.
    public let label: String

    /// Creates a format.
    public init(_ name: String, _ pattern: String, label: String = "") {
      self.name = name
      self.pattern = pattern
      self.label = label
    }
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

  /// A button in the menu of a server, or below the picture if its command names no `{server}`.
  public struct Action: Hashable, Sendable {
    /// The servers for which a button is enabled.
    public enum Target: String, Sendable {
      /// The server is running.
      case running
      /// There is a leader to ask, and the server is or is not one of its voters. It may be down.
      case voter, nonvoter
      /// Like `voter`, and a server that is not a voter is running.
      case replaceable
    }

    /// The button's text.
    public let label: String
    /// The playground command. `{server}` stands for the selected server, and `{value}` for an unused value.
    public let command: String
    /// Whether the button appears only in the expert view.
    public var isExpert: Bool
    /// The servers for which the button is enabled.
    public var target = Target.running

    /// Creates an action.
    public init(_ label: String, _ command: String, isExpert: Bool = false) {
      self.label = label
      self.command = command
      self.isExpert = isExpert
    }
  }

  /// What the viewer draws in addition to the roles and the logs.
  public var subjects: [Subject] = [.progress, .quorums]
  /// The formats of the clients' requests and of the responses, if they differ from those of a `Service`.
  public var messageFormats: [MessageFormat] = []
  /// The playground commands that free play executes before it starts the servers. Their events are not animated.
  public var setup: [String] = []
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
  /// Returns the role that a client has after an outcome and the term in which it has it, or nil if its role is
  /// unchanged. An empty name ends the role. A client is fenced once a majority of the servers is in a later term.
  public var clientRole: @Sendable (CallOutcome) -> (name: String, term: Term)? = { _ in nil }
  /// The one cell of each `Mark.cells` that scenarios show outside the expert view. Nil shows all.
  package var focusedCell: (position: Int, title: String)?

  /// Creates the presentation of Raft servers.
  public init() {}

  /// Returns a caption's text, if it differs from Raft's.
  public func text(for caption: Caption) -> String? { captions.first { $0.caption == caption }?.text }
}
