import KeyValue
import Membership
import ServerHost

// Holds the servers and the clients of a submission of lesson 6, while the grader plays the tests.
hold(ServiceServer<Store, ReconfigurableServer>.self)
hold(KeyValueServer.self)
hold(Client.self) { servers, settings in Client(of: servers, settings) }
