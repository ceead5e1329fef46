import Checkers
import Simulator
import Vocabulary

/// A playground command that only some lessons support, such as proposing a command or changing the membership.
public struct Ability<Server: RaftServer>: Sendable {
  /// Executes the command on a server. The string is the argument that the user typed.
  public typealias Request = @Sendable (inout CheckedCluster<Server>, ServerID, String) throws(Violation) -> Void

  /// The command's name.
  let verb: String
  let action: Action
  /// The sentence that describes the command, if it has one.
  private(set) var sentence: String?
  private(set) var buttons: [Presentation.Action] = []
  /// Whether a command for this server can be executed now.
  private(set) var isPossible: @Sendable (CheckedCluster<Server>, ServerID) -> Bool = { _, _ in true }

  enum Action: Sendable {
    /// Executes the command on a server, and returns the server's reply as text, if there is one.
    case request(@Sendable (inout CheckedCluster<Server>, ServerID, String) throws(Violation) -> String?)
    /// Builds a client's command from the user's arguments. Returns nil if they are invalid.
    case call(@Sendable ([String]) -> [UInt8]?)
    /// Returns the cluster with a new value for a setting, or nil if the value is invalid.
    case setting(@Sendable (CheckedCluster<Server>, String) -> CheckedCluster<Server>?)
  }

  /// Creates an ability for commands of the form `verb S2 value`.
  public init(_ verb: String, request: @escaping Request) {
    self.init(answering: verb) { cluster, id, value throws(Violation) in
      try request(&cluster, id, value)
      return nil
    }
  }

  init(
    answering verb: String,
    request: @escaping @Sendable (inout CheckedCluster<Server>, ServerID, String) throws(Violation) -> String?
  ) {
    self.verb = verb
    action = .request(request)
  }

  /// Creates an ability for commands of the form `verb C2 value …`, which start a call on that client. `command` builds
  /// the call's command from the values, or returns nil if they are invalid.
  public init(_ verb: String, calling command: @escaping @Sendable ([String]) -> [UInt8]?) {
    self.verb = verb
    action = .call(command)
  }

  /// Creates an ability for commands of the form `set name value`.
  package init(
    setting name: String, apply: @escaping @Sendable (CheckedCluster<Server>, String) -> CheckedCluster<Server>?
  ) {
    verb = name
    action = .setting(apply)
  }

  /// Returns the ability with the buttons that the viewer offers for it.
  ///
  /// - Parameter sentence: describes the command. `{target}` stands for its server or client, and `{value}` for its
  ///   arguments.
  public func presented(as sentence: String, _ buttons: [Presentation.Action]) -> Ability {
    var ability = self
    ability.sentence = sentence
    ability.buttons = buttons
    return ability
  }

  /// Returns the ability with one button, which executes it on the selected server.
  package func presented(
    as sentence: String, button label: String, for target: Presentation.Action.Target = .running
  ) -> Ability {
    var button = Presentation.Action(label, "\(verb) {server} {value}")
    button.target = target
    return presented(as: sentence, [button])
  }

  /// The ability with its buttons in the expert view only, for a lesson that is about something else.
  package var forExperts: Ability {
    var ability = self
    for index in buttons.indices { ability.buttons[index].isExpert = true }
    return ability
  }

  /// Returns the ability for a command that is possible only under a condition.
  package func requiring(_ condition: @escaping @Sendable (CheckedCluster<Server>, ServerID) -> Bool) -> Ability {
    var ability = self
    ability.isPossible = condition
    return ability
  }

  /// Whether this is a setting, whose name follows the verb `set`.
  var isSetting: Bool { if case .setting = action { true } else { false } }

  /// Whether the command is addressed to a server.
  var isForServer: Bool { if case .request = action { true } else { false } }
}
