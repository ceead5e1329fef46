import Availability
import Checkers
import KeyValue
import LessonPlaygrounds
import LogReplication
import Persistence
import Playground
import Simulator
import Synchronization
import TestTraits
import Testing
import Vocabulary

/// A playground's `execute` returns how many times it
/// performed a command, so 0 means that the command was invalid or impossible.
@Suite("Playgrounds", .deadline)
struct PlaygroundTests {
  /// A playground with three servers, and its recording, which has one line of JSON per event.
  private struct RecordedPlayground {
    private final class Lines: Sendable { let bytes = Mutex<[UInt8]>([]) }

    private let lines = Lines()
    private var playground: Playground<ReplicatingServer>

    init(seed: UInt64 = 1) {
      let recording = Recording(servers: 3) { [lines] line in lines.bytes.withLock { $0 += line } }
      playground = Playground(servers: 3, seed: seed, trace: Trace(recording, servers: 3), abilities: [.propose])
      playground.execute("start all")
    }

    @discardableResult
    mutating func execute(_ command: String, times: Int = 1) -> Int { playground.execute(command, times: times) }

    var text: String { String(decoding: lines.bytes.withLock { $0 }, as: UTF8.self) }

    /// The number of the last message that was sent.
    var lastMessage: Int? { text.matches(of: /"n":(\d+)/).last.flatMap { Int($0.1) } }
  }

  @Test("the same commands and seed produce the same run, and another seed produces a different run")
  func repetition() {
    let runs = [1, 1, 2].map { (seed: UInt64) in
      var playground = RecordedPlayground(seed: seed)
      playground.execute("step", times: 200)
      return playground.text
    }
    #expect(runs[0] == runs[1])
    #expect(runs[0] != runs[2])
  }

  @Test("the user controls elections and the delivery of each message")
  func election() throws {
    var playground = RecordedPlayground()
    #expect(playground.execute("fire S2 election") == 1)
    let request = try #require(playground.lastMessage)
    #expect(playground.execute("lose \(request)") == 1)
    #expect(playground.execute("deliver \(request)") == 0, "Expected a lost message to be undeliverable.")
    #expect(playground.execute("deliver \(request - 1)") == 1)
    #expect(playground.execute("deliver \(try #require(playground.lastMessage))") == 1)
    #expect(playground.text.contains(#""is":"state","role":"leader""#))
    #expect(playground.execute("propose S2 x") == 1)
    #expect(playground.text.contains(#"[1,"\u0022x\u0022"]"#))
  }

  @Test("the user can fire any timer, including one with a two-word name")
  func timers() {
    let recording = Recording(servers: 3) { _ in }
    var playground = Playground<Durable<AvailableServer>>.ofLesson(
      servers: 3, seed: 1, trace: Trace(recording, servers: 3))
    for command in ["start all", "fire S1 election", "deliver all", "fire S1 quorum check"] {
      #expect(playground.execute(command) == 1, "\(command)")
    }
  }

  @Test("time barely advances while all servers are down, and they elect a leader after restarting")
  func allServersDown() {
    let recording = Recording(servers: 3) { _ in }
    var playground = Playground<ReplicatingServer>(servers: 3, seed: 1, trace: Trace(recording, servers: 3))
    playground.execute("start all")
    for server in ["S1", "S2", "S3"] { playground.execute("crash \(server)") }
    let crashTime = playground.cluster.now
    playground.execute("step", times: 10)
    #expect(playground.cluster.now.duration(since: crashTime) < .seconds(1))
    playground.execute("start all")
    playground.execute("step", times: 200)
    #expect(playground.cluster.leader != nil)
  }

  @Test(
    "the command `step` returns while all servers are down and a client retries, and the call finishes after a restart")
  func retriesWithoutServers() {
    var playground = Playground<KeyValueServer>.ofLesson(servers: 1, seed: 1, trace: Trace(servers: 1))
    for command in ["start all", "crash S1", "put S1 x"] { playground.execute(command) }
    #expect(playground.execute("step", times: 5) == 5)
    for command in ["start S1", "run 5000"] { playground.execute(command) }
    #expect(playground.cluster.simulation.clients.ended == 1)
  }

  @Test("the user also controls the delivery of client messages")
  func clientMessages() {
    final class Lines: Sendable { let bytes = Mutex<[UInt8]>([]) }
    let lines = Lines()
    let recording = Recording(servers: 3) { line in lines.bytes.withLock { $0 += line } }
    var playground = Playground<KeyValueServer>.ofLesson(servers: 3, seed: 1, trace: Trace(recording, servers: 3))
    for command in ["start all", "fire S1 election", "deliver all", "put S1 one"] { playground.execute(command) }
    #expect(playground.execute("lose C1 S1") == 1)
    #expect(playground.execute("deliver C1 S1") == 0, "Expected a lost request to be undeliverable.")
    // The client retries, and knows its leader from then on.
    for command in ["run 1000", "deliver all", "put S1 two"] { playground.execute(command) }
    for command in ["copy C1 S1", "deliver C1 S1", "deliver S1 S2", "deliver S2 S1", "lose S1 C1"] {
      #expect(playground.execute(command) == 1, "\(command)")
    }
    let text = String(decoding: lines.bytes.withLock { $0 }, as: UTF8.self)
    #expect(text.matches(of: /"is":"lose"/).count == 2)
  }

  @Test("invalid and impossible commands change nothing")
  func invalidCommands() {
    var playground = RecordedPlayground()
    let initialText = playground.text
    let commands = [
      "", "crash", "crash S9", "start S1", "start all", "deliver 99", "deliver S1 S1", "run", "run -1",
      "fire S1 unknown",
      "fly S1", "crash S0",
    ]
    for command in commands {
      #expect(playground.execute(command) == 0, "\(command)")
    }
    #expect(playground.text == initialText)
    #expect(playground.execute("crash S1") == 1)
    #expect(playground.execute("crash S1") == 0)
    #expect(playground.execute("fire S1 election") == 0)
    #expect(playground.execute("start S1") == 1)
  }

  @Test("isolating a server records its cut links")
  func links() {
    var playground = RecordedPlayground()
    playground.execute("isolate S3")
    #expect(playground.text.contains(#""cut":[["S1","S3"],["S2","S3"],["S3","S1"],["S3","S2"]]"#))
    playground.execute("connect S3")
    #expect(playground.text.contains(#""cut":[]"#))
  }

  @Test("a single link can be cut and restored, and a split replaces all earlier cuts")
  func partitions() {
    var playground = RecordedPlayground()
    let commands = ["cut S1 S2", "split S3", "restore S3 S1"]
    let links = [
      #"["S1","S2"],["S2","S1"]"#, #"["S1","S3"],["S2","S3"],["S3","S1"],["S3","S2"]"#, #"["S2","S3"],["S3","S2"]"#,
    ]
    for (command, cut) in zip(commands, links) {
      playground.execute(command)
      #expect(playground.text.hasSuffix(#""cut":[\#(cut)]}"# + "\n"), "\(command)")
    }
    for command in ["cut S1", "cut S1 S1", "cut S1 S4", "cut C1 S1", "split", "split S1 S2 S3", "set voters 2"] {
      #expect(playground.execute(command) == 0, "\(command)")
    }
  }

  @Test("a service's own command takes precedence over a built-in one", arguments: ["set", "split", "cut", "restore"])
  func customVerb(verb: String) {
    // An `Ability` defines a playground command, and the verb is its first word.
    let ability = Ability<ReplicatingServer>(verb) { cluster, id, _ throws(Violation) in try cluster.start(id) }
    var playground = Playground(servers: 3, seed: 1, trace: Trace(servers: 3), abilities: [ability])
    #expect(playground.execute("\(verb) S2 S3") == 1)
    #expect(playground.cluster.running == [2])
  }

  @Test("a quorum journal's writer takes over only the nodes whose links are not cut")
  func clientLinks() {
    var playground = Playground<Lesson9Server>.ofLesson(servers: 3, seed: 1, trace: Trace(servers: 3))
    for command in ["start all", "cut C1 S1", "cut C1 S2", "restore C1 S2", "takeover C1", "run 100"] {
      playground.execute(command)
    }
    #expect(playground.cluster.servers.map { playground.cluster.status($0)?.term } == [0, 1, 1])
  }

  @Test("the voters can be set only before the first event, and replacing one needs a leader and a running non-member")
  func replacingVoters() {
    var playground = Playground<Lesson5Server>.ofLesson(servers: 4, seed: 1, trace: Trace(servers: 4))
    let commands = [
      ("set voters 0", 0), ("set voters 5", 0), ("set voters 3", 1), ("start all", 1), ("set voters 2", 0),
      ("replace S3", 0), ("run 500", 1), ("crash S4", 1), ("replace S3", 0), ("start S4", 1), ("replace S4", 0),
      ("crash S3", 1), ("run 1000", 1), ("replace S3", 1), ("run 1000", 1),
    ]
    for (command, count) in commands { #expect(playground.execute(command) == count, "\(command)") }
    #expect(playground.cluster.status(4)?.configuration == Configuration(voters: [1, 2, 4]))
    #expect(playground.violation == nil)
  }

  @Test("after `tear`, a server handles heartbeats, but crashes during its next write without acknowledging it")
  func tornWrite() {
    var playground = Playground<Lesson3Server>.ofLesson(servers: 3, seed: 1, trace: Trace(servers: 3))
    for command in ["start all", "fire S1 election", "deliver all", "tear S2", "run 200"] {
      playground.execute(command)
    }
    #expect(playground.cluster.running == [1, 2, 3])
    for command in ["propose S1 x", "run 50"] { playground.execute(command) }
    #expect(playground.cluster.running == [1, 3])
    #expect(playground.cluster.status(1)?.followers.map(\.matchIndex) == [1, 2])
  }

  @Test("an isolated leader answers reads exactly until the end of the lease that is shown")
  func lease() throws {
    var playground = Playground<Lesson8Server>.ofLesson(servers: 3, seed: 1, trace: Trace(servers: 3))
    for command in ["set reads lease", "start all", "fire S1 election", "run 120", "isolate S1"] {
      playground.execute(command)
    }
    let simulation = playground.cluster.simulation

    // `marks` returns the annotations that the playground shows on a server, and the lease is a countdown.
    let annotations = simulation.marks?(try #require(simulation.server(1)), 1, simulation.world) ?? []
    let end = try #require(annotations.compactMap { if case .countdown(_, let end) = $0 { end } else { nil } }.first)

    // Read one microsecond before and after the lease expires.
    let responseCounts = try [-1, 1].map { offset in
      var copy = playground
      try copy.cluster.run(for: end.duration(since: copy.cluster.now) + .microseconds(offset))
      for command in ["read S1", "deliver all"] { copy.execute(command) }
      return copy.cluster.responses(to: 2).count
    }
    #expect(responseCounts == [1, 0])
  }
}
