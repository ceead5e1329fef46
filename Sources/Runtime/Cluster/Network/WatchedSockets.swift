import Foundation

/// A set of sockets to wait for with `poll`.
package struct WatchedSockets: Sendable {
  private(set) var list: [pollfd] = []
  /// The position of each descriptor in the list, indexed by descriptor.
  private var positions: [Int] = []

  private static let unwatched = -1

  /// Creates an empty set.
  package init() {}

  /// Removes all sockets and keeps the storage for the next round.
  mutating func removeAll() {
    for watched in list { positions[Int(watched.fd)] = Self.unwatched }
    list.removeAll(keepingCapacity: true)
  }

  /// Watches a socket for reading, writing or both. A broken connection is always reported.
  package mutating func add(_ socket: Socket, toRead: Bool = true, toWrite: Bool = false) {
    let descriptor = Int(socket.descriptor)
    if descriptor >= positions.count {
      positions += Array(repeating: Self.unwatched, count: descriptor + 1 - positions.count)
    }
    positions[descriptor] = list.count
    let events = (toRead ? Int32(POLLIN) : 0) | (toWrite ? Int32(POLLOUT) : 0)
    list.append(pollfd(fd: socket.descriptor, events: Int16(events), revents: 0))
  }

  /// Waits until a socket is ready or the deadline passes.
  package mutating func wait(until deadline: MonotonicInstant) { wait(atMost: deadline - .now) }

  /// Waits until a socket is ready, for at most `limit`.
  mutating func wait(atMost limit: Duration) {
    // Round up: waking early would only cause another wait.
    let milliseconds = (max(.zero, limit).nanoseconds + 999_999) / 1_000_000
    _ = poll(&list, nfds_t(list.count), Int32(clamping: milliseconds))
  }

  /// Whether the socket is readable or broken.
  package func isReadable(_ socket: Socket) -> Bool { has(Int32(POLLIN) | Int32(POLLHUP) | Int32(POLLERR), socket) }

  /// Whether the socket is writable or broken.
  package func isWritable(_ socket: Socket) -> Bool { has(Int32(POLLOUT) | Int32(POLLHUP) | Int32(POLLERR), socket) }

  func isBroken(_ socket: Socket) -> Bool { has(Int32(POLLHUP) | Int32(POLLERR), socket) }

  private func has(_ events: Int32, _ socket: Socket) -> Bool {
    let descriptor = Int(socket.descriptor)
    guard descriptor < positions.count, positions[descriptor] != Self.unwatched else { return false }
    return Int32(list[positions[descriptor]].revents) & events != 0
  }
}
