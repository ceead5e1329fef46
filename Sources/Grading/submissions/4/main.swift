// The submission-4 program hosts the servers of a lesson 4 submission while the grader tests them. The grader builds it
// with the student's code and runs it in a sandbox. `hold` handles the tests' calls if the last command-line argument
// names its type, and otherwise returns immediately. See the ServerHost module for details.

import Persistence
import ServerHost
import Snapshots

hold(CompactingServer.self)
hold(Durable<CompactingServer>.self)
