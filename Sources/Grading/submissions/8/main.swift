import Availability
import KeyValue
import Persistence
import Reads
import ServerHost

// Holds the servers and the clients of a submission of lesson 8, while the grader plays the tests.
hold(ReadingServer<Store, AvailableServer>.self)
hold(Durable<ReadingServer<Store, AvailableServer>>.self)
hold(ReadingClient<Store>.self) { servers, settings in ReadingClient(of: servers, settings) }
