// The submission-2 program hosts the servers of a lesson 2 submission while the grader tests them. The grader builds it
// with the student's code and runs it in a sandbox. `hold` handles the tests' calls if the last command-line argument
// names its type, and otherwise returns immediately. See the ServerHost module for details.

import LogReplication
import ServerHost

hold(ReplicatingServer.self)
