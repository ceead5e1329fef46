import LogReplication
import ServerHost

// Holds the servers of a submission of lesson 2, while the grader plays the tests.
hold(ReplicatingServer.self)
