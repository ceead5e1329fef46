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

/// What a person can do in a playground, told by its recording.
@Suite("Playgrounds", .deadline)
struct PlaygroundTests {
  /// A playground with three servers, and the lines that it has recorded.
  private struct Played {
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
      var played = Played(seed: seed)
      played.execute("step", times: 200)
      return played.text
    }
    #expect(runs[0] == runs[1])
    #expect(runs[0] != runs[2])
  }

  @Test("the user controls elections and the delivery of each message")
  func election() throws {
    var played = Played()
    #expect(played.execute("fire S2 election") == 1)
    let request = try #require(played.lastMessage)
    #expect(played.execute("lose \(request)") == 1)
    #expect(played.execute("deliver \(request)") == 0, "Expected a lost message to be undeliverable.")
    #expect(played.execute("deliver \(request - 1)") == 1)
    #expect(played.execute("deliver \(try #require(played.lastMessage))") == 1)
    #expect(played.text.contains(#""is":"state","role":"leader""#))
    #expect(played.execute("propose S2 x") == 1)
    #expect(played.text.contains(#"[1,"\u0022x\u0022"]"#))
  }

  @Test("the user can fire any timer, including one with a two-word name")
  func timers() {
    let run = Recording(servers: 3) { _ in }
    var played = Playground<Durable<AvailableServer>>.ofLesson(servers: 3, seed: 1, trace: Trace(run, servers: 3))
    for command in ["start all", "fire S1 election", "deliver all", "fire S1 quorum check"] {
      #expect(played.execute(command) == 1, "\(command)")
    }
  }

  @Test("time barely advances while all servers are down, and they elect a leader after restarting")
  func standstill() {
    let run = Recording(servers: 3) { _ in }
    var playground = Playground<ReplicatingServer>(servers: 3, seed: 1, trace: Trace(run, servers: 3))
    playground.execute("start all")
    for server in ["S1", "S2", "S3"] { playground.execute("crash \(server)") }
    let before = playground.cluster.now
    playground.execute("step", times: 10)
    #expect(playground.cluster.now.duration(since: before) < .seconds(1))
    playground.execute("start all")
    playground.execute("step", times: 200)
    #expect(playground.cluster.leader != nil)
  }

  @Test("a step ends while all servers are down and a client retries, and the call finishes after a restart")
  func retriesWithoutServers() {
    var played = Playground<KeyValueServer>.ofLesson(servers: 1, seed: 1, trace: Trace(servers: 1))
    for command in ["start all", "crash S1", "put S1 x"] { played.execute(command) }
    #expect(played.execute("step", times: 5) == 5)
    for command in ["start S1", "run 5000"] { played.execute(command) }
    #expect(played.cluster.simulation.clients.ended == 1)
  }

  @Test("the user also controls the delivery of client messages")
  func clientMessages() {
    final class Lines: Sendable { let bytes = Mutex<[UInt8]>([]) }
    let lines = Lines()
    let recording = Recording(servers: 3) { line in lines.bytes.withLock { $0 += line } }
    var played = Playground<KeyValueServer>.ofLesson(servers: 3, seed: 1, trace: Trace(recording, servers: 3))
    for command in ["start all", "fire S1 election", "deliver all", "put S1 one"] { played.execute(command) }
    #expect(played.execute("lose C1 S1") == 1)
    #expect(played.execute("deliver C1 S1") == 0, "Expected a lost request to be undeliverable.")
    // The client retries, and knows its leader from then on.
    for command in ["run 1000", "deliver all", "put S1 two"] { played.execute(command) }
    for command in ["copy C1 S1", "deliver C1 S1", "deliver S1 S2", "deliver S2 S1", "lose S1 C1"] {
      #expect(played.execute(command) == 1, "\(command)")
    }
    let text = String(decoding: lines.bytes.withLock { $0 }, as: UTF8.self)
    #expect(text.matches(of: /"is":"lose"/).count == 2)
  }

  @Test("invalid and impossible commands change nothing")
  func refusals() {
    var played = Played()
    let before = played.text
    let commands = [
      "", "crash", "crash S9", "start S1", "start all", "deliver 99", "deliver S1 S1", "run", "run -1", "fire S1 tea",
      "fly S1", "crash S0",
    ]
    for command in commands {
      #expect(played.execute(command) == 0, "\(command)")
    }
    #expect(played.text == before)
    #expect(played.execute("crash S1") == 1)
    #expect(played.execute("crash S1") == 0)
    #expect(played.execute("fire S1 election") == 0)
    #expect(played.execute("start S1") == 1)
  }

  @Test("isolating a server records its cut links")
  func links() {
    var played = Played()
    played.execute("isolate S3")
    #expect(played.text.contains(#""cut":[["S1","S3"],["S2","S3"],["S3","S1"],["S3","S2"]]"#))
    played.execute("connect S3")
    #expect(played.text.contains(#""cut":[]"#))
  }

  @Test("a single link can be cut and restored, and a split replaces all earlier cuts")
  func partitions() {
    var played = Played()
    let commands = ["cut S1 S2", "split S3", "restore S3 S1"]
    let links = [
      #"["S1","S2"],["S2","S1"]"#, #"["S1","S3"],["S2","S3"],["S3","S1"],["S3","S2"]"#, #"["S2","S3"],["S3","S2"]"#,
    ]
    for (command, cut) in zip(commands, links) {
      played.execute(command)
      #expect(played.text.hasSuffix(#""cut":[\#(cut)]}"# + "\n"), "\(command)")
    }
    for command in ["cut S1", "cut S1 S1", "cut S1 S4", "cut C1 S1", "split", "split S1 S2 S3", "set voters 2"] {
      #expect(played.execute(command) == 0, "\(command)")
    }
  }

  @Test("a service's own verb takes precedence over a built-in one", arguments: ["set", "split", "cut", "restore"])
  func ownVerb(verb: String) {
    let ability = Ability<ReplicatingServer>(verb) { cluster, id, _ throws(Violation) in try cluster.start(id) }
    var played = Playground(servers: 3, seed: 1, trace: Trace(servers: 3), abilities: [ability])
    #expect(played.execute("\(verb) S2 S3") == 1)
    #expect(played.cluster.running == [2])
  }

  @Test("a writer takes over only through the nodes whose links are not cut")
  func clientLinks() {
    var played = Playground<Lesson9Server>.ofLesson(servers: 3, seed: 1, trace: Trace(servers: 3))
    for command in ["start all", "cut C1 S1", "cut C1 S2", "restore C1 S2", "takeover C1", "run 100"] {
      played.execute(command)
    }
    #expect(played.cluster.servers.map { played.cluster.status($0)?.term } == [0, 1, 1])
  }

  @Test("spares can be set aside only before the first event, and a change needs a leader and a spare")
  func spares() {
    var played = Playground<Lesson5Server>.ofLesson(servers: 4, seed: 1, trace: Trace(servers: 4))
    let commands = [
      ("set voters 0", 0), ("set voters 5", 0), ("set voters 3", 1), ("start all", 1), ("set voters 2", 0),
      ("replace S3", 0), ("run 500", 1), ("crash S4", 1), ("replace S3", 0), ("start S4", 1), ("replace S4", 0),
      ("crash S3", 1), ("run 1000", 1), ("replace S3", 1), ("run 1000", 1),
    ]
    for (command, count) in commands { #expect(played.execute(command) == count, "\(command)") }
    #expect(played.cluster.status(4)?.configuration == Configuration(voters: [1, 2, 4]))
    #expect(played.violation == nil)
  }

  @Test("a torn server survives heartbeats, and crashes before it acknowledges its next write")
  func tear() {
    var played = Playground<Lesson3Server>.ofLesson(servers: 3, seed: 1, trace: Trace(servers: 3))
    for command in ["start all", "fire S1 election", "deliver all", "tear S2", "run 200"] { played.execute(command) }
    #expect(played.cluster.running == [1, 2, 3])
    for command in ["propose S1 x", "run 50"] { played.execute(command) }
    #expect(played.cluster.running == [1, 3])
    #expect(played.cluster.status(1)?.followers.map(\.matchIndex) == [1, 2])
  }

  @Test("an isolated leader answers reads exactly until the end of the lease that is shown")
  func lease() throws {
    var played = Playground<Lesson8Server>.ofLesson(servers: 3, seed: 1, trace: Trace(servers: 3))
    for command in ["set reads lease", "start all", "fire S1 election", "run 120", "isolate S1"] {
      played.execute(command)
    }
    let simulation = played.cluster.simulation
    let marks = simulation.marks?(try #require(simulation.server(1)), 1, simulation.world) ?? []
    let end = try #require(marks.compactMap { if case .countdown(_, let end) = $0 { end } else { nil } }.first)
    let answers = try [-1, 1].map { offset in
      var copy = played
      try copy.cluster.run(for: end.duration(since: copy.cluster.now) + .microseconds(offset))
      for command in ["read S1", "deliver all"] { copy.execute(command) }
      return copy.cluster.responses(to: 2).count
    }
    #expect(answers == [1, 0])
  }
}
