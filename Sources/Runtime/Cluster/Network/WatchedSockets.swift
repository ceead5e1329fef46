#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// The sockets for which a process waits.
package struct WatchedSockets {
  private var list: [pollfd] = []
  /// Where each descriptor is in the list. Descriptors are small numbers.
  private var places: [Int] = []

  private static let nowhere = -1

  /// No socket yet.
  package init() {}

  /// Watches no socket any more, and keeps the memory for the next round.
  mutating func removeAll() {
    for watched in list { places[Int(watched.fd)] = Self.nowhere }
    list.removeAll(keepingCapacity: true)
  }

  /// Waits until a socket can be read from or written to, whichever is wanted. That it is broken is always noticed.
  package mutating func add(_ socket: Socket, toRead: Bool = true, toWrite: Bool = false) {
    let descriptor = Int(socket.descriptor)
    if descriptor >= places.count {
      places += Array(repeating: Self.nowhere, count: descriptor + 1 - places.count)
    }
    places[descriptor] = list.count
    let events = (toRead ? Int32(POLLIN) : 0) | (toWrite ? Int32(POLLOUT) : 0)
    list.append(pollfd(fd: socket.descriptor, events: Int16(events), revents: 0))
  }

  /// Waits until there is something to do with one of the sockets, or until this moment.
  package mutating func wait(until deadline: MonotonicInstant) { wait(atMost: deadline - .now) }

  /// Waits until there is something to do with one of the sockets, or for so long.
  mutating func wait(atMost limit: Duration) {
    // Rounded up: what comes too early would have to wait again.
    let milliseconds = (max(.zero, limit).nanoseconds + 999_999) / 1_000_000
    _ = poll(&list, nfds_t(list.count), Int32(clamping: milliseconds))
  }

  /// Whether there is something to read, or the connection is broken.
  package func isReadable(_ socket: Socket) -> Bool { has(Int32(POLLIN) | Int32(POLLHUP) | Int32(POLLERR), socket) }

  /// Whether the socket takes bytes, or the connection is broken.
  package func isWritable(_ socket: Socket) -> Bool { has(Int32(POLLOUT) | Int32(POLLHUP) | Int32(POLLERR), socket) }

  func isBroken(_ socket: Socket) -> Bool { has(Int32(POLLHUP) | Int32(POLLERR), socket) }

  private func has(_ events: Int32, _ socket: Socket) -> Bool {
    let descriptor = Int(socket.descriptor)
    guard descriptor < places.count, places[descriptor] != Self.nowhere else { return false }
    return Int32(list[places[descriptor]].revents) & events != 0
  }
}
