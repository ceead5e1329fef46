import Checkers
import LessonPlaygrounds
import Simulator
import Vocabulary

/// The servers of a demo: the initial members, and those that join later.
struct DemoServers: Hashable, Sendable {
  /// The supported initial cluster sizes. Larger clusters do not fit on a small terminal.
  static let sizes = 3...7

  /// Slow enough to see a message in flight, and fast enough that no heartbeat is late.
  private static let link = Link(latency: .milliseconds(3) ... .milliseconds(9))

  /// Logs are compacted after about forty entries. A client retries after 100 ms, backs off to 200 ms, and gives up
  /// after nine attempts.
  private static let settings = Settings(
    snapshots: SnapshotSettings(interval: 2000, chunkSize: 256),
    service: ServiceSettings(
      retry: .milliseconds(70) ... .milliseconds(130), maxRetryTimeout: .milliseconds(200), attempts: 9))

  let initialMembers: ServerSet
  let newcomers: ServerSet

  /// Creates `servers` initial members. Two more join later, or only one if the cluster is small or the table would
  /// not fit on a small terminal.
  init(servers: Int) {
    initialMembers = ServerSet(first: servers)
    newcomers = ServerSet(first: servers + (5...6 ~= servers ? 2 : 1)).subtracting(initialMembers)
  }

  var all: ServerSet { initialMembers.union(newcomers) }

  /// Returns a lesson's playground with these servers, and four clients if the lesson has clients.
  func playground(of lesson: LessonServers, seed: UInt64, trace: Trace?) -> any AnyPlayground {
    func configured<Base: AnyPlayground>(_ base: Base) -> any AnyPlayground {
      var playground = base
      playground.cluster = CheckedCluster(
        of: all.count, voters: initialMembers, settings: Self.settings, link: Self.link, seed: seed, trace: trace)
      playground.ignoreConventions()
      if let client = lesson.makeClient?(initialMembers, Self.settings.service) as? Base.Server.Client {
        playground.cluster.simulation.add(Array(repeating: client, count: 4))
      }
      return playground
    }
    return configured(lesson.playground())
  }

  /// The size of the largest minority of the initial members.
  var minoritySize: Int { (initialMembers.count - 1) / 2 }
}
