import LeaderElection
import ServerHost

// Holds the servers of a submission of lesson 1, while the grader plays the tests.
hold(ElectingServer.self)
