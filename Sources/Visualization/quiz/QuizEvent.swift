import Checkers
import LessonPlaygrounds
import Playground
import Simulator
import Vocabulary

/// An event in a run that the quiz can ask about, with the state of the cluster before it.
struct QuizEvent {
  enum Kind {
    /// An event that the server handles.
    case event(Step)
    /// An injected action: the server restarts, or its state machine returns a snapshot.
    case injected(ServerID, before: ServerView, after: ServerView, wasDown: Bool)
  }

  let kind: Kind
  /// The state of the cluster, one line per server.
  let state: [String]

  private static let servers = 5
  private static let runs = 6
  /// Runs are short so that the logs stay readable.
  private static let eventsPerRun = 500
  /// The number of events between injected actions.
  private static let injectionInterval = 12

  /// Returns the events of several runs of a lesson's servers.
  static func all(ofLesson number: Int, seed: UInt64) throws -> [QuizEvent] {
    let lesson = try LessonServers(lesson: number)
    return (0..<UInt64(runs)).flatMap { run -> [QuizEvent] in
      let seed = seed &* UInt64(runs) &+ run
      return record(lesson.playground(servers: servers, seed: seed), seed: seed)
    }
  }

  private static func record(_ playground: some AnyPlayground, seed: UInt64) -> [QuizEvent] {
    var playground = playground
    var random = Random(seed: seed)
    var views: [ServerID: ServerView] = [:]
    var recorded: [QuizEvent] = []
    playground.execute("start all")
    for number in 0..<eventsPerRun {
      if number % injectionInterval == 0 {
        let earlier = playground.cluster
        injectAction(into: &playground, number, &random)
        recorded += changes(from: earlier, to: playground.cluster, views)
      }
      let state = playground.cluster.lines
      guard let step = playground.next() else { break }
      recorded.append(QuizEvent(kind: .event(step), state: state))
      views[step.server] = step.after ?? views[step.server]
    }
    return recorded
  }

  /// Returns the changes that an injected action caused. `views` has each server's state after its last event.
  private static func changes<Server>(
    from earlier: CheckedCluster<Server>, to cluster: CheckedCluster<Server>, _ views: [ServerID: ServerView]
  ) -> [QuizEvent] {
    cluster.servers.compactMap { id in
      guard let before = views[id], let after = cluster.status(id), after != earlier.status(id) else { return nil }
      let wasDown = earlier.status(id) == nil
      return QuizEvent(
        kind: .injected(id, before: before, after: after, wasDown: wasDown), state: earlier.lines)
    }
  }

  /// Injects a random crash, partition, recovery or lesson-specific command.
  private static func injectAction(into playground: inout some AnyPlayground, _ number: Int, _ random: inout Random) {
    let id = "S\(random.below(UInt64(servers)) + 1)"
    let leader = playground.cluster.leader.map { "\($0)" } ?? id
    let verbs = playground.verbs
    switch random.below(8) {
    case 0: playground.execute("crash \(id)")
    case 1: playground.execute("isolate \(id)")
    case 2, 3:
      playground.execute("start all")
      for id in 1...servers { playground.execute("connect S\(id)") }
    default:
      guard !verbs.isEmpty else { return }
      let verb = verbs[Int(random.below(UInt64(verbs.count)))]
      playground.execute("\(verb) \(verb == "propose" ? leader : id) \(number)")
    }
  }
}

extension CheckedCluster {
  fileprivate var lines: [String] { servers.map { line(of: $0) } }
}
