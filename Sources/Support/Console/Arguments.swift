/// A parsed command line: flags, options with a value, and operands.
package struct Arguments {
  /// The positional arguments, in order.
  package private(set) var operands: [String] = []
  private var flags: Set<String> = []
  private var values: [String: String] = [:]
  private let command: String
  private let help: String

  /// Parses the arguments that follow a command's name.
  ///
  /// - Parameters:
  ///   - command: the name of the command, for messages.
  ///   - knownFlags: the options without a value.
  ///   - valueOptions: the options with a value.
  ///   - help: the help command that errors refer to. The default is `swift run lab help COMMAND`.
  package init(
    _ arguments: some Sequence<String>, of command: String, flags knownFlags: [String] = [],
    values valueOptions: [String] = [],
    help: String? = nil
  ) throws {
    self.command = command
    self.help = help ?? "swift run lab help \(command)"
    var arguments = Array(arguments)[...]
    while let argument = arguments.popFirst() {
      guard argument.hasPrefix("-"), argument != "-" else {
        operands.append(argument)
        continue
      }
      let parts = argument.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
      if knownFlags.contains(argument) {
        guard flags.insert(argument).inserted else { throw CommandError.usage("\(argument) was given more than once") }
      } else if valueOptions.contains(parts[0]) {
        guard let value = parts.count == 2 ? parts[1] : arguments.popFirst(), !value.isEmpty else {
          throw CommandError.usage("\(parts[0]) needs a value; see `\(self.help)`")
        }
        guard values.updateValue(value, forKey: parts[0]) == nil else {
          throw CommandError.usage("\(parts[0]) was given more than once")
        }
      } else {
        throw unknownOptionError(parts[0], in: argument, knownFlags + valueOptions)
      }
    }
  }

  private func unknownOptionError(_ option: String, in argument: String, _ accepted: [String]) -> CommandError {
    let list = accepted.isEmpty ? "no options" : accepted.joined(separator: ", ")
    let suggestion = accepted.contains(option) ? "" : Spelling.suggestion(for: option, among: accepted)
    return .usage("\(command) does not accept \"\(argument)\"; it accepts \(list)\(suggestion)")
  }

  package func has(_ flag: String) -> Bool { flags.contains(flag) }

  package func text(_ option: String) -> String? { values[option] }

  /// Parses an integer option and checks its bounds. The value may end with `unit`.
  package func number<Number: FixedWidthInteger>(
    _ option: String, atLeast minimum: Number, atMost maximum: Number = .max, unit: String = ""
  ) throws -> Number? {
    guard let value = values[option] else { return nil }
    let digits = value.hasSuffix(unit) ? value.dropLast(unit.count) : value[...]
    guard let number = Number(digits), number >= minimum, number <= maximum else {
      let bounds = maximum == .max ? "of at least \(minimum)" : "from \(minimum) to \(maximum)"
      throw CommandError.usage("\(option) must be an integer \(bounds), not \"\(value)\"")
    }
    return number
  }

  /// Returns an option's value, which must be one of `choices`.
  package func choice(_ option: String, of choices: [String]) throws -> String? {
    guard let value = values[option] else { return nil }
    guard choices.contains(value) else {
      let suggestion = Spelling.suggestion(for: value, among: choices)
      throw CommandError.usage(
        "\(option) must be one of \(choices.joined(separator: ", ")), not \"\(value)\"\(suggestion)")
    }
    return value
  }

  package func format() throws -> OutputFormat {
    guard let value = values["--format"] else { return .text }
    guard let format = OutputFormat(rawValue: value) else {
      throw CommandError.usage("--format must be text or json, not \"\(value)\"")
    }
    return format
  }

  /// Throws if there are more than `count` operands.
  package func rejectOperands(after count: Int) throws {
    guard operands.count > count else { return }
    throw CommandError.usage("unexpected argument \"\(operands[count])\" for \(command); see `\(help)`")
  }
}
