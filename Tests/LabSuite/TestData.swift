import Simulator
import Vocabulary

/// Creates a log position. `at(2, 5)` is index 5 in term 2, which messages print as 2.5.
public func at(_ term: Term, _ index: Index) -> LogPosition { LogPosition(term: term, index: index) }

/// Creates entries with the given terms. Each entry's command is its position, such as "2.5".
public func entries(_ terms: [Term], after index: Index = .zero) -> [Entry] {
  zip(terms, index.next...).map { term, index in Entry(term: term, .command(Array("\(term).\(index)".utf8))) }
}

/// Creates a command from text.
public func command(_ text: String) -> [UInt8] { Array(text.utf8) }

/// Creates a command from a number, such as "c7".
public func command(_ number: Int) -> [UInt8] { command("c\(number)") }

/// Creates a command from a text, padded with spaces to `size` bytes.
public func command(_ text: String, size: Int) -> [UInt8] {
  command(text + String(repeating: " ", count: size - text.utf8.count))
}

extension Link {
  /// A link with constant latency, which never reorders messages.
  public static let fifo = Link(latency: .milliseconds(2) ... .milliseconds(2))
}
