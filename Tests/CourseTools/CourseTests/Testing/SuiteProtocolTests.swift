import Foundation
import SuiteProtocol
import TestTraits
import Testing

@Suite("The protocol between `lab` or the grader and a test process", .deadline)
struct SuiteProtocolTests {
  private let failure = Failure(
    run: Run(servers: 3, seed: .max), failing: 2, seedCount: 20, property: "Votes", section: "§5.2", holes: ["1.2"],
    headline: "h", report: "a\nb", recording: "pages/1.jsonl", events: 9)

  @Test("each event is one line with fixed field names, and decodes to the same event")
  func lines() throws {
    let directCallFailure = Failure(property: "P", section: "", headline: "h", report: "r")
    // In the JSON, `place` is where the test is declared, and `played` seeds were simulated, of which `failing` failed.
    let lines: [(SuiteEvent.Payload, String)] = [
      (
        .began(title: "t", points: 2, section: "§5", location: "A.swift:3"),
        #"{"event":"began","place":"A.swift:3","points":2,"section":"§5","test":"A/a","title":"t"}"#
      ),
      (.run(Run(servers: 3, seed: 7)), #"{"event":"run","seed":7,"servers":3,"test":"A/a"}"#),
      (.simulated(seeds: 5, digest: "d"), #"{"digest":"d","event":"played","seeds":5,"test":"A/a"}"#),
      (.printed("p"), #"{"event":"printed","report":"p","test":"A/a"}"#),
      (
        .failed(failure),
        #"{"event":"failed","events":9,"failing":2,"headline":"h","holes":["1.2"],"played":20,"property":"Votes","#
          + #""recording":"pages/1.jsonl","report":"a\nb","section":"§5.2","seed":18446744073709551615,"servers":3,"#
          + #""test":"A/a"}"#
      ),
      (
        .failed(directCallFailure),
        #"{"event":"failed","events":0,"failing":1,"headline":"h","holes":[],"played":1,"property":"P","report":"r","#
          + #""section":"","seed":0,"servers":0,"test":"A/a"}"#
      ),
      (
        .stopped(Termination(kind: .exited, reason: "w")),
        #"{"event":"stopped","kind":"exited","test":"A/a","why":"w"}"#
      ),
      (.ended(seconds: 0.25), #"{"event":"ended","seconds":0.25,"test":"A/a"}"#),
    ]
    for (payload, line) in lines {
      let event = SuiteEvent(payload, of: "A/a")
      #expect(String(decoding: try event.line(), as: UTF8.self) == line + "\n")
      #expect(try SuiteEvent(line: line) == event)
    }
  }

  @Test("encoded options are passed unchanged, and override the user's environment variables")
  func passesOptions() throws {
    var options = SuiteOptions()
    options.onlyRun = Run(servers: 3, seed: .max)
    options.seedBase = .max
    // `ledger` is the path of the event stream, and `player` selects the run that the interactive player opens.
    options.ledger = "a \"b\"/c"
    options.player = .failing
    options.serverCommand = ["grader", "two\nlines"]
    let json = try options.encoded()
    let environment = [SuiteOptions.variable: json, "RAFTLABS_SEEDS": "1", "RAFTLABS_TIME_LIMIT": "999"]
    #expect(try SuiteOptions(environment: environment) == options)
    // The hostile submissions in the grader's tests read the path from this key.
    let fields = try JSONSerialization.jsonObject(with: Data(json.utf8)) as? [String: Any]
    #expect(fields?["ledger"] as? String == options.ledger)
  }

  @Test("without encoded options, the user's environment variables set the options")
  func readsVariables() throws {
    var expected = SuiteOptions()
    #expect(try SuiteOptions(environment: [:]) == expected)
    expected.seeds = 40
    expected.seedBase = 0
    expected.timeLimit = 86_400
    expected.ledger = "l"
    expected.trace = "t"
    // The lessons that are built from the student's files.
    expected.mine = [1, 2]
    let environment = [
      "RAFTLABS_SEEDS": "40", "RAFTLABS_SEED_BASE": "0", "RAFTLABS_TIME_LIMIT": "86400", "RAFTLABS_LEDGER": "l",
      "RAFTLABS_TRACE": "t", "RAFTLABS_MINE": "1,2",
    ]
    #expect(try SuiteOptions(environment: environment) == expected)
  }

  @Test(
    "an invalid value is an error that names the variable",
    arguments: [
      ("RAFTLABS_SEEDS", "0"), ("RAFTLABS_SEEDS", "1000001"), ("RAFTLABS_SEED_BASE", "-1"),
      ("RAFTLABS_TIME_LIMIT", "1.5"), ("RAFTLABS_TIME_LIMIT", ""), (SuiteOptions.variable, "{}"),
    ])
  func refusesValues(name: String, value: String) throws {
    let error = try #require(throws: SuiteError.self) { try SuiteOptions(environment: [name: value]) }
    #expect(error.description.hasPrefix(name + " "))
  }
}
