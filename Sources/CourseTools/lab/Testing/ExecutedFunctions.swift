import Console
import Course

/// The student's functions that ran where a test failed. They are facts from code coverage, in no order of suspicion.
struct ExecutedFunctions: Equatable {
  struct Function: Equatable {
    let name: String
    let path: String
    let lines: ClosedRange<Int>
    /// The holes that the function contained.
    let holes: [String]
  }

  /// Where the functions ran, such as `in event 14`, and which they are.
  struct Group: Equatable {
    let place: String
    let functions: [Function]
  }

  /// The number of functions in a group that a short report names.
  private static let maxNames = 10

  private(set) var groups: [Group] = []

  init(_ groups: [Group] = []) { self.groups = groups.filter { !$0.functions.isEmpty } }

  var functions: [Function] { groups.flatMap(\.functions) }

  var holes: [String] { Set(functions.flatMap(\.holes)).sorted(by: OpenHole.precedes) }

  /// One function per line, with its location; empty if there are none.
  var list: String {
    groups.map { group in
      let lines = group.functions.map { "\($0.path):\($0.lines.lowerBound): \($0.name)\($0.holeList(after: "hole "))" }
      return FailureSummary.block("Your code \(group.place):", lines.joined(separator: "\n"))
    }.joined(separator: "\n")
  }

  /// The same in one sentence, without the locations.
  var sentence: String {
    let parts = groups.map { group in
      // A function of the same type as the one before it omits the type.
      let names = zip([nil] + group.functions, group.functions.prefix(Self.maxNames)).map { previous, function in
        let type = function.name.prefix { $0 != "." } + "."
        let name = previous?.name.hasPrefix(type) == true ? String(function.name.dropFirst(type.count)) : function.name
        return name + function.holeList(after: "")
      }
      let rest = group.functions.count - names.count
      return "\(group.place): \(names.joined(separator: ", "))\(rest > 0 ? " and \(rest) more" : "")"
    }
    return parts.isEmpty ? "" : "Your code \(parts.joined(separator: "; "))."
  }
}

extension ExecutedFunctions {
  /// The functions that ran where a check failed.
  init(of diagnosis: Diagnosis, map: CounterMap, starter: StarterCode) {
    var groups: [Group] = []
    for execution in diagnosis.executed {
      let ran = Set(execution.counters.compactMap(map.function)).sorted { ($0.path, $0.line) < ($1.path, $1.line) }
      let functions = starter.written(among: ran).filter { !groups.flatMap(\.functions).contains($0) }
      let place =
        switch execution.place {
        case .event(let number): "in event \(number)"
        case .check: "in this check"
        case .test: groups.isEmpty ? "in this test" : "earlier in the test"
        }
      if !functions.isEmpty { groups.append(Group(place: place, functions: functions)) }
    }
    self.init(groups)
  }

  /// The function that loops forever, or else those on the stack, innermost first.
  init(of postMortem: PostMortem, map: CounterMap, starter: StarterCode) {
    let loop = postMortem.loop.map { [$0] }
    let functions = (loop ?? postMortem.stack.frames).compactMap { map.function(at: $0, in: starter.checkout.root) }
    self.init([Group(place: loop == nil ? "on the stack" : "that loops", functions: starter.written(among: functions))])
  }
}

extension ExecutedFunctions.Function {
  fileprivate func holeList(after word: String) -> String {
    holes.isEmpty ? "" : " (\(word)\(holes.joined(separator: ", ")))"
  }
}
