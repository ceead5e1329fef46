import LogReplication
import Persistence
import ServerHost

// Holds the servers of a submission of lesson 3, while the grader plays the tests.
hold(Durable<ReplicatingServer>.self)
