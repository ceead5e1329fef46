/// The words of a command line, sorted into flags, options with a value, and operands.
package struct Arguments {
  /// The words that belong to no option, in order.
  package private(set) var operands: [String] = []
  private var flags: Set<String> = []
  private var values: [String: String] = [:]
  private let command: String
  private let help: String

  /// Sorts the words after a command's name.
  ///
  /// - Parameters:
  ///   - command: the name of the command, for messages.
  ///   - known: the options without a value.
  ///   - valued: the options with a value.
  ///   - help: the command that explains all of them; `swift run lab help COMMAND` if nothing is given.
  package init(
    _ words: some Sequence<String>, of command: String, flags known: [String] = [], values valued: [String] = [],
    help: String? = nil
  ) throws {
    self.command = command
    self.help = help ?? "swift run lab help \(command)"
    var words = Array(words)[...]
    while let word = words.popFirst() {
      guard word.hasPrefix("-"), word != "-" else {
        operands.append(word)
        continue
      }
      let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
      if known.contains(word) {
        guard flags.insert(word).inserted else { throw CommandError.usage("\(word) is given twice") }
      } else if valued.contains(parts[0]) {
        guard let value = parts.count == 2 ? parts[1] : words.popFirst(), !value.isEmpty else {
          throw CommandError.usage("\(parts[0]) needs a value; see `\(self.help)`")
        }
        guard values.updateValue(value, forKey: parts[0]) == nil else {
          throw CommandError.usage("\(parts[0]) is given twice")
        }
      } else {
        throw unknown(parts[0], in: word, known + valued)
      }
    }
  }

  private func unknown(_ option: String, in word: String, _ accepted: [String]) -> CommandError {
    let list = accepted.isEmpty ? "no options" : accepted.joined(separator: ", ")
    let suggestion = accepted.contains(option) ? "" : Spelling.suggestion(for: option, among: accepted)
    return .usage("\(command) does not take \"\(word)\"; it takes \(list)\(suggestion)")
  }

  package func has(_ flag: String) -> Bool { flags.contains(flag) }

  package func text(_ option: String) -> String? { values[option] }

  /// A number within bounds. Without an upper bound, every number of its type is accepted. Its unit may follow it.
  package func number<Number: FixedWidthInteger>(
    _ option: String, atLeast least: Number, atMost most: Number = .max, unit: String = ""
  ) throws -> Number? {
    guard let value = values[option] else { return nil }
    let digits = value.hasSuffix(unit) ? value.dropLast(unit.count) : value[...]
    guard let number = Number(digits), number >= least, number <= most else {
      let bounds = most == .max ? "from \(least) on" : "from \(least) to \(most)"
      throw CommandError.usage("\(option) takes a whole number \(bounds), not \"\(value)\"")
    }
    return number
  }

  /// One of several words.
  package func choice(_ option: String, of words: [String]) throws -> String? {
    guard let value = values[option] else { return nil }
    guard words.contains(value) else {
      let suggestion = Spelling.suggestion(for: value, among: words)
      throw CommandError.usage("\(option) is one of \(words.joined(separator: ", ")), not \"\(value)\"\(suggestion)")
    }
    return value
  }

  package func format() throws -> OutputFormat {
    guard let value = values["--format"] else { return .text }
    guard let format = OutputFormat(rawValue: value) else {
      throw CommandError.usage("--format is text or json, not \"\(value)\"")
    }
    return format
  }

  /// Refuses operands after the first `count`.
  package func refuseOperands(after count: Int) throws {
    guard operands.count > count else { return }
    throw CommandError.usage("\(command) does not know what to do with \"\(operands[count])\"; see `\(help)`")
  }
}
