import Membership
import Persistence
import Snapshots
import Vocabulary

/// A replicated key-value store that survives crashes: the server of a deployment.
public typealias KeyValueServer = Durable<ServiceServer<Store, ReconfigurableServer>>

// A durable server offers the service of the server inside.

extension Durable: Service where Server: Service {}
