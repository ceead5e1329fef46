import Foundation
import Testing

@testable import Cluster

@Suite("Sockets")
struct SocketTests {
  @Test("a server leaves its port free although a process that it has just started holds a copy of the socket")
  func copies() throws {
    var socket: Socket? = try Socket.listening(at: Address(host: "127.0.0.1", port: 0))
    let address = Address(host: "127.0.0.1", port: try #require(socket?.port))
    #expect(throws: ClusterFailure.self) { try Socket.listening(at: address) }
    let copy = dup(try #require(socket?.descriptor))
    defer { close(copy) }
    socket = nil
    _ = try Socket.listening(at: address)
  }

  @Test("bytes leave a connection's queue in their order, in whatever parts they come and go", arguments: 1...9)
  func queue(taken: Int) {
    var queue = ByteQueue()
    var left: [UInt8] = []
    for first in stride(from: 0 as UInt8, to: 252, by: 7) {
      queue.append { $0 += first..<first + 7 }
      while queue.count >= taken {
        left += queue.bytes.prefix(taken)
        queue.removeFirst(taken)
      }
    }
    #expect(left + queue.bytes == Array(0..<252))
  }

  @Test("a deadline can be any time away")
  func distantDeadlines() {
    let now = MonotonicInstant.now
    #expect(now + .seconds(Int64.max) > now + .seconds(1_000_000_000))
    #expect((now + .microseconds(1_500_001)) - now == .microseconds(1_500_001))
  }
}
