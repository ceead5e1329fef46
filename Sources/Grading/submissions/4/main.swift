import Persistence
import ServerHost
import Snapshots

// Holds the servers of a submission of lesson 4, while the grader plays the tests.
hold(CompactingServer.self)
hold(Durable<CompactingServer>.self)
