import Membership
import Persistence
import ServerHost

// Holds the servers of a submission of lesson 5, while the grader plays the tests.
hold(ReconfigurableServer.self)
hold(Durable<ReconfigurableServer>.self)
