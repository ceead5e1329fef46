import Cluster
import KeyValue
import LeaderElection
import Persistence
import Vocabulary

#if !WITHOUT_LESSON_2
  import LogReplication
#endif
#if !WITHOUT_LESSON_4
  import Snapshots
#endif
#if !WITHOUT_LESSON_5
  import Membership
#endif
#if !WITHOUT_LESSON_7
  import Availability
#endif
#if !WITHOUT_LESSON_8
  import Reads
#endif

/// The server types that this program was built with. A student's build ends at the student's current lesson.
enum LessonServers {
  #if OPEN_LESSON_3 || OPEN_LESSON_6
    /// Whether the journal or the service is in open form, and so has the student's own storage format.
    static let hasOwnFormat = true
    private typealias Stored<Server: LeadershipTransferring> = WithOwnFiles<Durable<Server>>
  #else
    static let hasOwnFormat = false
    private typealias Stored<Server: LeadershipTransferring> = Durable<Server>
  #endif

  /// Adds lesson 6's service and lesson 3's persistence to a server of lessons 1 to 7.
  private typealias WithStore<Server: LeadershipTransferring> = Stored<
    ServiceServer<Batched<RedisStore>, Paced<Server>>
  >
  private typealias Paced<Server: LeadershipTransferring> = PacedServer<PassthroughExecutor, Server>
  private typealias Fixed<Server: ReplicatedLog> = WithStore<WithoutTransfers<WithoutChanges<Server>>>

  /// The last lesson that has a server, which is the default for `--lesson`.
  static var last: Int { (1...).first { eventLoop(of: $0 + 1) == nil } ?? 1 }

  /// Returns the function that runs a lesson's server; nil if the program was built without it.
  static func eventLoop(of lesson: Int) -> ((ServeCommand) throws -> Void)? {
    switch lesson {
    case 1: return { try $0.serve(Fixed<WithoutLog<ElectingServer>>.self) }
    #if !WITHOUT_LESSON_2
      case 2, 3: return { try $0.serve(Fixed<ReplicatingServer>.self) }
    #endif
    #if !WITHOUT_LESSON_4
      case 4: return { try $0.serve(Fixed<CompactingServer>.self) }
    #endif
    #if !WITHOUT_LESSON_5
      case 5, 6: return { try $0.serve(WithStore<WithoutTransfers<ReconfigurableServer>>.self) }
    #endif
    #if !WITHOUT_LESSON_7
      case 7: return { try $0.serve(WithStore<AvailableServer>.self) }
    #endif
    #if !WITHOUT_LESSON_8
      case 8: return { try $0.serve(Stored<ReadingServer<Batched<RedisStore>, Paced<AvailableServer>>>.self) }
    #endif
    default: return nil
    }
  }
}
