import Membership
import Persistence
import Snapshots
import Vocabulary

/// A replicated key-value store that survives crashes. It combines lessons 1 to 6 in one server.
public typealias KeyValueServer = Durable<ServiceServer<Store, ReconfigurableServer>>

// `Durable` is a service whenever the server that it wraps is one.

extension Durable: Service where Server: Service {}
