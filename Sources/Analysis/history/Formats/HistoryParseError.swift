/// Why a file can't be read as a history.
struct HistoryParseError: Error, Equatable {
  let line: Int
  let message: String
}

/// An error from code that doesn't know its line number.
struct LineError: Error, Equatable {
  let message: String

  init(_ message: String) { self.message = message }
}

/// Runs `body` and adds a line number to its error.
func atLine<Result>(_ line: Int, _ body: () throws(LineError) -> Result) throws(HistoryParseError) -> Result {
  do {
    return try body()
  } catch {
    throw HistoryParseError(line: line, message: error.message)
  }
}
