import LessonPlaygrounds
import Linearizability
import Simulator
import Vocabulary

/// The simulated users of the store. Each one makes a call, waits for the outcome, pauses and repeats.
///
/// A separate seed determines their commands. They share three keys so that they read each other's writes, and every
/// written value is unique so that it identifies its writer.
struct Users: Sendable {
  private static let keys = ["x", "y", "z"]

  /// How long a user pauses before the next call.
  private static let thinkTime: ClosedRange<Duration> = .milliseconds(30) ... .milliseconds(120)

  private struct User: Sendable {
    var calls = 0
    /// The index of the user's pending call.
    var pendingCall: Int?
    /// The time of the next call; nil while a call is pending and after the user has stopped.
    var due: Instant?
  }

  private var users: [User]
  private var random: Random
  /// The last value read from each key.
  private var lastRead: [String?] = Array(repeating: nil, count: Self.keys.count)
  private var areActive = false

  init(_ count: Int, seed: UInt64) {
    users = Array(repeating: User(), count: count)
    random = Random(seed: seed)
  }

  /// When the next call is due.
  var nextCall: Instant? { users.compactMap(\.due).min() }

  /// Starts making calls.
  mutating func begin(at now: Instant) {
    areActive = true
    for index in users.indices { scheduleCall(of: index, from: now) }
  }

  /// Stops making calls. Pending calls continue.
  mutating func stop() {
    areActive = false
    for index in users.indices { users[index].due = nil }
  }

  /// Makes an idle user call immediately. Returns false if no user is idle.
  mutating func callImmediately(at now: Instant) -> Bool {
    guard let idle = users.firstIndex(where: { $0.pendingCall == nil }) else { return false }
    users[idle].due = now
    return true
  }

  /// Schedules the next call of each user whose call has ended.
  mutating func update(from cluster: any AnyPlayground) {
    let calls = cluster.calls
    for index in users.indices {
      guard let pendingCall = users[index].pendingCall, let end = calls[pendingCall].end else { continue }
      users[index].pendingCall = nil
      recordValue(readBy: calls[pendingCall], of: cluster)
      scheduleCall(of: index, from: end)
    }
  }

  /// Returns the client and command of a call that is due, if any, and records `index` as that call's index.
  mutating func takeCall(at now: Instant, callIndex index: Int) -> (client: ClientID, command: KeyValueModel.Input)? {
    guard let user = users.firstIndex(where: { $0.due.map { $0 <= now } ?? false }) else { return nil }
    users[user].due = nil
    users[user].pendingCall = index
    users[user].calls += 1
    return (ClientID(user + 1), randomCommand(of: user))
  }

  private mutating func scheduleCall(of index: Int, from now: Instant) {
    guard areActive, users[index].pendingCall == nil else { return }
    users[index].due = now + .nanoseconds(random.nanoseconds(in: Self.thinkTime))
  }

  private mutating func recordValue(readBy call: Call, of cluster: any AnyPlayground) {
    guard let store = cluster.store, case .get(let key) = store.input(of: call),
      case .value(let value)? = store.output(of: call), let index = Self.keys.firstIndex(of: key)
    else { return }
    lastRead[index] = value
  }

  private mutating func randomCommand(of user: Int) -> KeyValueModel.Input {
    let index = Int(random.below(UInt64(Self.keys.count)))
    let key = Self.keys[index]
    let value = "\(user + 1).\(users[user].calls)"
    switch random.below(10) {
    case 0...3: return .get(key)
    case 4...6: return .put(key, value)
    case 7: return .append(key, "," + value)
    case 8: return .compareAndSwap(key, lastRead[index], value)
    default: return .delete(key)
    }
  }
}
