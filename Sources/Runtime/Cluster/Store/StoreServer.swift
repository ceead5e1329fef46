import KeyValue
import Persistence
import Vocabulary

#if !WITHOUT_LESSON_8
  import Reads
#endif

/// A server whose built-in key-value store the host can inspect. A lab in open form hides it.
protocol StoreServer {
  /// The size of the keys and values in a snapshot.
  var storeSize: Int { get }
  /// The same as `stateMachineSnapshot`, which would build the store's share separately and then copy it.
  var directSnapshot: (last: Index, data: [UInt8])? { get }
  /// Whether this server has neither appended a command to its log nor applied it.
  func isNew(_ number: UInt64, in session: Request.Session, from client: ClientID) -> Bool
}

extension ProcessServer {
  /// A snapshot, if the server has the built-in store.
  var storeSnapshot: (last: Index, data: [UInt8])? { (self as? any StoreServer)?.directSnapshot }
}

#if !OPEN_LESSON_3 && !OPEN_LESSON_6
  extension ServiceServer: StoreServer where Machine == Batched<RedisStore> {
    var storeSize: Int { machine.machine.keys.size }

    var directSnapshot: (last: Index, data: [UInt8])? {
      var prefix: [UInt8] = []
      replica.sessions.encode(into: &prefix)
      guard failure == nil, !prefix.isEmpty else { return nil }
      return (replica.applied, machine.machine.keys.serialized(after: prefix))
    }

    func isNew(_ number: UInt64, in session: Request.Session, from client: ClientID) -> Bool {
      !pending.contains(client, number: number) && replica.sessions.check(number, in: session) == .new
    }
  }

  extension Hashable {
    /// A fallback for a student's copy of lesson 6 in which the sessions' method is internal.
    fileprivate func encode(into bytes: inout [UInt8]) {}
  }

  extension Durable: StoreServer where Server: StoreServer {
    var storeSize: Int { server.storeSize }
    var directSnapshot: (last: Index, data: [UInt8])? { server.directSnapshot }

    func isNew(_ number: UInt64, in session: Request.Session, from client: ClientID) -> Bool {
      server.isNew(number, in: session, from: client)
    }
  }

  #if !WITHOUT_LESSON_8 && !OPEN_LESSON_8
    extension ReadingServer: StoreServer where Machine == Batched<RedisStore> {
      var storeSize: Int { service.storeSize }
      var directSnapshot: (last: Index, data: [UInt8])? { service.directSnapshot }

      func isNew(_ number: UInt64, in session: Request.Session, from client: ClientID) -> Bool {
        service.isNew(number, in: session, from: client)
      }
    }
  #endif
#endif
