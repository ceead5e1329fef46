// The submission-7 program hosts the servers of a lesson 7 submission while the grader tests them. The grader builds it
// with the student's code and runs it in a sandbox. `hold` handles the tests' calls if the last command-line argument
// names its type, and otherwise returns immediately. See the ServerHost module for details.

import Availability
import Persistence
import ServerHost

hold(AvailableServer.self)
hold(Durable<AvailableServer>.self)
