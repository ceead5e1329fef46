import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import history

/// Tests the command that checks Jepsen history files for linearizability. EDN is Clojure's data notation, and
/// `--whole` checks all keys together instead of one at a time.
@Suite("The history command", .deadline)
struct CommandTests {
  private let linearizableLog = "INFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0\t:ok\t:read\tnil\n"
  private let violatingLog = "INFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0\t:ok\t:read\t1\n"

  @Test("options and files may appear in any order")
  func parsesOptions() throws {
    let arguments = ["a", "--whole", "--page", "p", "b", "--timeline", "--seconds", "3", "--mebibytes=64"]
    let options = Options(
      paths: ["a", "b"], isUnpartitioned: true, timeline: true, pageDirectory: "p", seconds: 3, mebibytes: 64)
    #expect(try Options(parsing: arguments) == options)
    #expect(try Options(parsing: ["a", "--seconds", "\(Int.max)"]).seconds == 1_000_000_000)
  }

  @Test(
    "invalid arguments produce a one-line usage error",
    arguments: [
      ("", "history needs a file or a folder"), ("--whole", "history needs a file or a folder"),
      (
        "a --hole",
        "--page, --seconds, --mebibytes, --format, --initial; did you mean --whole?"
      ),
      ("a --whole=yes", "does not accept"), ("a --page", "--page needs a value"), ("a --page=", "--page needs a value"),
      ("a --seconds 0", "of at least 1, not \"0\""), ("a --seconds -1", "of at least 1"),
      ("a --mebibytes 99999999999999999999", "of at least 1"), ("a --mebibytes some", "an integer of at least 1"),
      ("a --format xml", "text or json"), ("a --initial zero", "an EDN scalar"), ("a --initial 1,5", "an EDN scalar"),
    ])
  func usageErrors(line: String, message: String) throws {
    let arguments = line.split(separator: " ").map(String.init)
    let error = try #require(throws: CommandError.self) { try Options(parsing: arguments) }
    #expect(error.kind == .usage)
    #expect(error.message.contains(message), "\(error.message)")
    #expect(!error.message.contains("\n"))
  }

  @Test("a folder expands to its files, sorted by name")
  func findsFiles() throws {
    try withFolder(of: ["b.log": "", "a.log": "", ".hidden": ""]) { folder in
      let files = try Files.named(by: [folder, folder + "/b.log", folder + "/"])
      #expect(files == ["a", "b", "b", "a", "b"].map { "\(folder)/\($0).log" })
    }
  }

  @Test("a Jepsen test's output folder expands to its most precise history file")
  func findsHistoryInOutputFolder() throws {
    let names = ["history.edn", "history.txt", "jepsen.log"]
    for skipped in names.indices {
      let files = (names[skipped...] + ["results.edn", "rate.png"]).map { ($0, "") }
      try withFolder(of: Dictionary(uniqueKeysWithValues: files)) { folder in
        let paths = try Files.named(by: [folder])
        #expect(paths == ["\(folder)/\(names[skipped])"])
      }
    }
    try withFolder(of: ["history.txt": "", "other.txt": ""]) { folder in
      let paths = try Files.named(by: [folder])
      #expect(paths.count == 2)
    }
  }

  @Test("notes are printed below the verdict and included in JSON")
  func printsNotes() throws {
    try withFolder(of: ["bad": violatingLog]) { folder in
      #expect(run([folder]).output[1].hasPrefix("  note: this assumes that registers start at nil"))
      #expect(
        run([folder, "--format", "json"]).output.joined().contains("with --initial 1 the history is linearizable"))
      #expect(run([folder, "--initial", "1"]).code == 0)
    }
  }

  @Test("missing files, unreadable files and empty folders are reported")
  func reportsMissingFiles() throws {
    try withFolder(of: [:]) { folder in
      let emptyError = try #require(throws: CommandError.self) { try Files.named(by: [folder]) }
      #expect(emptyError.kind == .environment && emptyError.message.contains("contains no files"))
      let missingError = try #require(throws: CommandError.self) { try Files.named(by: [folder + "/no.log"]) }
      #expect(missingError.kind == .environment && missingError.message.contains("no file or folder \(folder)/no.log"))
      let unreadableError = try #require(throws: CommandError.self) { try Files.history(in: folder) }
      #expect(unreadableError.kind == .environment && unreadableError.message.contains("cannot be read"))
    }
  }

  @Test("a parse error includes the file and line")
  func locatesParseError() throws {
    try withFolder(of: ["a.log": linearizableLog + "INFO  jepsen.util - 0"]) { folder in
      let error = try #require(throws: CommandError.self) { try Files.history(in: folder + "/a.log") }
      #expect(error.kind == .environment)
      #expect(error.message.hasPrefix("\(folder)/a.log:3: "))
    }
  }

  /// Runs the command, and returns its exit code and the lines of its standard output and standard error.
  private func run(_ arguments: [String]) -> (code: Int32, output: [String], errors: [String]) {
    let printed = CapturedOutput()
    let code = Program(name: "lab").exitCode(of: arguments, on: printed.terminal) {
      try HistoryCommand.run($0, on: $1)
    }
    return (code.rawValue, printed.standardOutput.lines.map(String.init), printed.standardError.lines.map(String.init))
  }

  @Test("--format json prints a single JSON document")
  func writesJSON() throws {
    try withFolder(of: ["good": linearizableLog, "bad": violatingLog, "none": ""]) { folder in
      let result = run(["good", "bad", "none"].map { "\(folder)/\($0)" } + ["--format", "json"])
      #expect(result.code == 70)
      let value = try JSONSerialization.jsonObject(with: Data(result.output.joined(separator: "\n").utf8))
      let document = try #require(value as? [String: Any])
      let histories = try #require(document["histories"] as? [[String: Any]])
      #expect(histories.map { $0["verdict"] as? String } == ["linearizable", "not-linearizable"])
      #expect(histories.map { $0["file"] as? String } == ["\(folder)/good", "\(folder)/bad"])
      #expect(histories[0]["violation"] == nil && histories[1]["violation"] is String)
      #expect((document["problems"] as? [String])?.map { "history: \($0)" } == result.errors)
    }
    #expect(run(["a", "--format", "xml"]).code == 64)
  }

  @Test(
    "the exit code is 0 if all histories are linearizable, 1 if not, and 70 if a file is unreadable",
    arguments: [(["good"], 0), (["good", "bad"], 1), (["bad", "none"], 70), (["none", "good"], 70)])
  func exitCodes(names: [String], code: Int) throws {
    try withFolder(of: ["good": linearizableLog, "bad": violatingLog, "none": ""]) { folder in
      let result = run(names.map { "\(folder)/\($0)" })
      #expect(result.code == Int32(code))
      #expect(result.errors.count == (code == 70 ? 1 : 0))
    }
    #expect(run([]).code == 64)
    #expect(run(["no such file"]).code == 70)
  }

  @Test("a timeline is printed for a single history or with --timeline, and a summary for several histories")
  func printsTimeline() throws {
    try withFolder(of: ["good": linearizableLog, "bad": violatingLog]) { folder in
      #expect(run(["\(folder)/good"]).output.count == 1)
      let singleOutput = run(["\(folder)/bad"]).output
      #expect(singleOutput.count > 3 && singleOutput.contains { $0.contains("├") })
      let folderOutput = run([folder]).output
      #expect(folderOutput.count == 5 && !folderOutput.contains { $0.contains("├") })
      #expect(folderOutput[4].hasPrefix("2 histories: 1 linearizable, 1 not linearizable, 0 unknown; 2 operations in "))
      #expect(run([folder, "--timeline"]).output.contains { $0.contains("├") })
    }
  }

  @Test("--page creates the folder and writes one web page per violation")
  func writesPages() throws {
    try withFolder(of: ["good": linearizableLog, "bad.log": violatingLog]) { folder in
      let result = run([folder, "--page", folder + "/pages/here"])
      #expect(result.code == 1)
      #expect(result.output.contains("  \(folder)/pages/here/bad.html"))
      let pages = try FileManager.default.contentsOfDirectory(atPath: folder + "/pages/here")
      #expect(pages == ["bad.html"])
      let unwritable = run([folder, "--page", folder + "/good"])
      #expect(unwritable.code == 70 && unwritable.errors.first?.contains("cannot write bad.html") == true)
    }
  }

  @Test("files with the same name get distinct web page names")
  func namesPages() {
    let names = Report.pageNames(for: ["a/x.log", "b/x.log", "x-2.txt", "run.1.log", "y"])
    #expect(names == ["x.html", "x-2.html", "x-2-2.html", "run.1.html", "y.html"])
  }

  @Test("a report line shows the name, verdict, operation count and time")
  func reportLine() throws {
    let result = HistoryResult(try RecordedHistory(violatingLog), Options())
    let line = Report.line(about: "a.log", result, width: 8)
    #expect(line.hasPrefix("a.log     not-linearizable  1 operation        "))
    #expect(line.hasSuffix("s"))
    #expect(
      result.violation?.explanation.contains(
        "C0's read → 1 is impossible as the first operation: the register holds nothing.") == true)
  }

  @Test("an unknown verdict includes the reason")
  func unknownVerdict() throws {
    var options = Options()
    options.mebibytes = 1
    options.isUnpartitioned = true

    // Twenty concurrent puts, of which gets see the first, the second, and the first again. Refuting that means trying
    // every subset of the other puts.
    func line(_ process: Int, _ type: String, _ function: String, _ value: String) -> String {
      "{:process \(process) :type :\(type) :f :\(function) :key \"x\" :value \(value)}\n"
    }
    let writers = 0..<20
    let calls = writers.map { line($0, "invoke", "put", "\"\($0)\"") }
    let gets = [0, 1, 0].flatMap { [line(20, "invoke", "get", "nil"), line(20, "ok", "get", "\"\($0)\"")] }
    let log = (calls + gets + writers.map { line($0, "ok", "put", "\"\($0)\"") }).joined()

    let result = HistoryResult(try RecordedHistory(log), options)
    #expect(result.verdict == .unknown)
    #expect(result.reason == "the search reached its memory limit of 1 MiB")
    #expect(
      Report.line(about: "a", result, width: 1).hasSuffix("  the search reached its memory limit of 1 MiB"))

    var tally = Tally()
    tally.add(result)
    #expect(tally.exitCode == ExitCode(1))
    #expect(
      Report.summary(of: tally).hasPrefix("1 history: 0 linearizable, 0 not linearizable, 1 unknown; 23 operations in"))
  }
}
