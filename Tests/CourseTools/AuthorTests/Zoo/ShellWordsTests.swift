import TestTraits
import Testing

@testable import author

@Suite("The compiler driver's commands", .deadline)
struct ShellWordsTests {
  @Test(
    "a command is split into words as a shell splits it",
    arguments: [
      (" a  b ", ["a", "b"]), (#"'a b'\''c' "d\" e""#, ["a b'c", #"d" e"#]), (#"a\ b '\'"#, ["a b", #"\"#]),
      ("''", [""]),
    ])
  func words(line: String, words: [String]) {
    #expect(line.shellWords == words)
  }
}
