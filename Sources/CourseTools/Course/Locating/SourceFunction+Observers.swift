import Console

extension SourceFunction {
  /// The properties through which the checkers read a server's state.
  private static let observedProperties: Set = [
    "persistent", "status", "base", "membership", "configuration", "configurationIndex", "stateMachineSnapshot",
    "stateMachineFailure", "writesToDisk", "compactsLog", "holdsStateMachine",
  ]

  /// Returns the getters of open-form code that only the checkers call, and the helpers that only those getters call.
  ///
  /// They run after every event, so their coverage says nothing about a failure. Calls are recognized by name.
  static func observers(among functions: Set<SourceFunction>) -> Set<SourceFunction> {
    let open = functions.filter(\.isInOpenForm)
    let uses = Dictionary(uniqueKeysWithValues: open.map { ($0, $0.usedNames) })
    func reachable(from start: Set<SourceFunction>) -> Set<SourceFunction> {
      let names = Set(start.flatMap { uses[$0] ?? [] })
      let reached = start.union(open.filter { names.contains($0.name) })
      return reached == start ? start : reachable(from: reached)
    }
    let observing = reachable(from: open.filter(\.isObservedProperty))
    return observing.subtracting(reachable(from: open.subtracting(observing)))
  }

  private var isInOpenForm: Bool { Lesson.all.contains { path.containsBytes("/\($0.openFolder)/") } }

  private var isObservedProperty: Bool { Self.observedProperties.contains(name) && text.containsBytes("var \(name)") }

  /// The names that the body uses, apart from argument labels and local variables.
  private var usedNames: Set<String> {
    let tokens = Tokenizer.tokens(of: text).drop { $0 != "{" }
    var names: Set<String> = []
    var locals: Set<String> = []
    for index in tokens.indices.dropFirst().dropLast() where tokens[index].kind == .identifier {
      let token = tokens[index]
      let name = String(token.text.trimmingPrefix("."))
      if ["let", "var"].contains(tokens[index - 1].text) { locals.insert(name) }
      let isLabel = tokens[index + 1] == ":" && !token.hasSpaceAfter
      // `state.base` is not the server's `base`.
      let isMemberOfOtherValue = token != name && tokens[index - 1] != "self" && Self.observedProperties.contains(name)
      if !isLabel, !isMemberOfOtherValue, !locals.contains(String(token.text)) { names.insert(name) }
    }
    return names
  }
}
