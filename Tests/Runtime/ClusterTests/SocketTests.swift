import Foundation
import TestTraits
import Testing

@testable import Cluster

@Suite("Sockets", .deadline)
struct SocketTests {
  @Test("closing a listener frees its port even if a duplicate of its descriptor is still open")
  func copies() throws {
    var socket: Socket? = try Socket.listening(at: Address(host: "127.0.0.1", port: 0))
    let address = Address(host: "127.0.0.1", port: try #require(socket?.port))
    #expect(throws: ClusterFailure.self) { try Socket.listening(at: address) }
    let copy = dup(try #require(socket?.descriptor))
    defer { close(copy) }
    socket = nil
    _ = try Socket.listening(at: address)
  }

  @Test("a connection's byte queue preserves order for any chunk size", arguments: 1...9)
  func queue(chunkSize: Int) {
    var queue = ByteQueue()
    var removedBytes: [UInt8] = []
    for first in stride(from: 0 as UInt8, to: 252, by: 7) {
      queue.append { $0 += first..<first + 7 }
      while queue.count >= chunkSize {
        removedBytes += queue.bytes.prefix(chunkSize)
        queue.removeFirst(chunkSize)
      }
    }
    #expect(removedBytes + queue.bytes == Array(0..<252))
  }

  @Test("a byte queue counts its whole allocation until it is empty")
  func memory() {
    var queue = ByteQueue()
    queue.append { $0 += repeatElement(0, count: 1 << 20) }
    queue.removeFirst(1 << 18)
    #expect(queue.memory >= 1 << 20)
    queue.removeFirst(queue.count)
    #expect(queue.memory == 0)
  }

  @Test("deadline arithmetic is exact and does not overflow")
  func distantDeadlines() {
    let now = MonotonicInstant.now
    #expect(now + .seconds(Int64.max) > now + .seconds(1_000_000_000))
    #expect((now + .microseconds(1_500_001)) - now == .microseconds(1_500_001))
  }
}
