import Checkers
import LessonPlaygrounds
import Simulator
import Vocabulary

/// The servers of a story: the members at the beginning, and those that are added later.
struct DemoServers: Hashable, Sendable {
  /// The numbers of members at the beginning. More would not fit on a small terminal.
  static let sizes = 3...7

  /// Slow enough to see a message in flight, and fast enough that no heartbeat is late.
  private static let link = Link(latency: .milliseconds(3) ... .milliseconds(9))

  /// Logs are compacted after about forty entries. A client retries after 100 ms, backs off to 200 ms, and gives up
  /// after nine attempts.
  private static let settings = Settings(
    snapshots: SnapshotSettings(interval: 2000, chunkSize: 256),
    service: ServiceSettings(
      retry: .milliseconds(70) ... .milliseconds(130), longestRetry: .milliseconds(200), attempts: 9))

  let founders: ServerSet
  let newcomers: ServerSet

  /// A cast with this many members at the beginning. Two servers are added later, or one if the picture would not fit a
  /// small terminal otherwise, or if there are few members.
  init(servers: Int) {
    founders = ServerSet(first: servers)
    newcomers = ServerSet(first: servers + (5...6 ~= servers ? 2 : 1)).subtracting(founders)
  }

  var everyone: ServerSet { founders.union(newcomers) }

  /// A lesson's playground with this cast as its cluster, and four clients if the lesson has any.
  func playground(of lesson: LessonServers, seed: UInt64, trace: Trace?) -> any AnyPlayground {
    func configured<Base: AnyPlayground>(_ base: Base) -> any AnyPlayground {
      var playground = base
      playground.cluster = CheckedCluster(
        of: everyone.count, voters: founders, settings: Self.settings, link: Self.link, seed: seed, trace: trace)
      if let client = lesson.makeClient?(founders, Self.settings.service) as? Base.Server.Client {
        playground.cluster.simulation.add(Array(repeating: client, count: 4))
      }
      return playground
    }
    return configured(lesson.playground())
  }

  /// The most members that can be cut off so that the others have a majority.
  var minority: Int { (founders.count - 1) / 2 }
}
