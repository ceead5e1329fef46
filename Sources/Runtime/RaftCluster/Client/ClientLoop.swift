import Cluster
import Foundation
import Synchronization
import Vocabulary

/// Connects tasks to a `CallQueue`, and waits for its sockets on a thread of its own.
///
/// The lock is held only for non-blocking work. A task sends its request itself if the channel is idle, which saves
/// waking the thread.
final class ClientLoop: Sendable {
  private struct State {
    let queue: CallQueue
    /// A connected pair of sockets. Writing to `wakeWriter` ends the thread's wait on `wakeReader`.
    let wakeWriter: Connection, wakeReader: Connection
    /// When the thread's current wait ends at the latest.
    var wakeTime = MonotonicInstant.now

    mutating func wake() {
      wakeTime = .now
      wakeWriter.send([0])
      wakeWriter.flush()
    }
  }

  private let state: Locked<State>
  private let lastID = Atomic(0)

  /// After a call ends, the thread sleeps no longer than this. The next request's retry is then never due earlier.
  private static let maxWaitAfterCall = ServiceSettings().retry.lowerBound

  init(servers: [ServerID: Address], cluster: String, password: Password?, localServer: ServerID?, maxCalls: Int)
    throws(ClusterFailure)
  {
    guard let (wakeWriter, wakeReader) = Socket.pair() else {
      throw ClusterFailure("cannot create a client: too many open files")
    }
    let known = KnownCluster(cluster, running: .typed, at: servers, password: password, localServer: localServer)
    let queue = CallQueue(for: known, maxCalls: maxCalls)
    state = Locked(State(queue: queue, wakeWriter: Connection(wakeWriter), wakeReader: Connection(wakeReader)))
    Thread.detachNewThread { self.run() }
  }

  func call(_ kind: PendingCall.Kind, _ request: [UInt8], timeout: Duration) async throws(RaftError) -> [UInt8] {
    let id = lastID.add(1, ordering: .relaxed).newValue
    let deadline = MonotonicInstant.now + timeout
    return try await withTaskCancellationHandler {
      await withCheckedContinuation { continuation in
        update { state in
          state.queue.add(id, kind, request, deadline: deadline, continuation: continuation)
          if state.queue.deadline ?? deadline < state.wakeTime || state.queue.hasBacklog { state.wake() }
        }
      }
    } onCancel: {
      update { state in
        state.queue.cancel(id)
        state.wake()
      }
    }.get()
  }

  /// The number of calls that have not ended.
  var pendingCalls: Int { state.withLock { $0.queue.calls.count } }

  /// Fails all calls, and ends the thread.
  func stop() {
    update { state in
      state.queue.stop()
      state.wake()
    }
  }

  /// Changes the state, and then resumes the tasks whose calls have ended. Returns whether there were any.
  ///
  /// Resuming a task while holding the lock could deadlock with that task's cancellation handler.
  @discardableResult
  private func update(_ change: (inout State) -> Void) -> Bool {
    let outcomes = state.withLock { state in
      change(&state)
      return state.queue.takeOutcomes()
    }
    for (continuation, outcome) in outcomes { continuation.resume(returning: outcome) }
    return !outcomes.isEmpty
  }

  private func run() {
    var hasEndedCall = false
    while case (var sockets, let wakeTime)? = prepareToWait(
      atMost: hasEndedCall ? Self.maxWaitAfterCall : .seconds(3600))
    {
      sockets.wait(until: wakeTime)
      hasEndedCall = update { state in
        if sockets.isReadable(state.wakeReader.socket) {
          state.wakeReader.receive(limit: .max)
          state.wakeReader.consume(state.wakeReader.input.count)
        }
        // The thread is about to recompute its wait, so no task needs to wake it.
        state.wakeTime = .now
        state.queue.handle(sockets)
      }
    }
  }

  /// Returns what to wait for, or nil if the client has stopped.
  private func prepareToWait(atMost limit: Duration) -> (WatchedSockets, until: MonotonicInstant)? {
    state.withLock { state in
      guard !state.queue.isStopped else { return nil }
      var sockets = WatchedSockets()
      sockets.add(state.wakeReader.socket)
      state.queue.watch(&sockets)
      state.wakeTime = min(state.queue.deadline ?? .now + limit, .now + limit)
      return (sockets, state.wakeTime)
    }
  }
}
