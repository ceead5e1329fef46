import KeyValue
import Persistence
import Vocabulary

#if !WITHOUT_LESSON_8
  import Reads
#endif

/// A server whose built-in key-value store the host can inspect. A lab in open form hides it.
protocol StoreServer {
  /// The keys and values, and the last entry that has been applied to them.
  var store: (keys: KeySpace, applied: Index) { get }
  /// The same as `stateMachineSnapshot`, which would build the store's share separately and then copy it.
  var directSnapshot: (last: Index, data: [UInt8])? { get }
}

/// A layer around a service, through which the host can reach that service.
protocol WrapsService {
  var wrapped: any RaftServer { get }
}

extension RaftServer {
  /// The outermost layer that has a type, if any.
  func layer<Layer>(_ type: Layer.Type) -> Layer? { self as? Layer ?? (self as? any WrapsService)?.wrapped.layer(type) }

  /// The layer with the built-in store, if any.
  var storeServer: (any StoreServer)? { layer((any StoreServer).self) }
}

#if !OPEN_LESSON_3
  extension Durable: WrapsService {
    var wrapped: any RaftServer { server }
  }
#endif

#if !WITHOUT_LESSON_8 && !OPEN_LESSON_8
  extension ReadingServer: WrapsService {
    var wrapped: any RaftServer { service }
  }
#endif

#if !OPEN_LESSON_3 && !OPEN_LESSON_6
  extension ServiceServer: StoreServer where Machine == Batched<RedisStore> {
    var store: (keys: KeySpace, applied: Index) { (machine.machine.keys, replica.applied) }

    var directSnapshot: (last: Index, data: [UInt8])? {
      var prefix: [UInt8] = []
      replica.sessions.encode(into: &prefix)
      guard failure == nil, !prefix.isEmpty else { return nil }
      return (replica.applied, machine.machine.keys.serialized(after: prefix))
    }
  }

  extension Hashable {
    /// A fallback for a student's copy of lesson 6 in which the sessions' method is internal.
    fileprivate func encode(into bytes: inout [UInt8]) {}
  }
#endif
