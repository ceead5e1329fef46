import Availability
import Persistence
import ServerHost

// Holds the servers of a submission of lesson 7, while the grader plays the tests.
hold(AvailableServer.self)
hold(Durable<AvailableServer>.self)
