// The submission-8 program hosts the servers and clients of a lesson 8 submission while the grader tests them. The
// grader builds it with the student's code and runs it in a sandbox. `hold` handles the tests' calls if the last
// command-line argument names its type, and otherwise returns immediately. See the ServerHost module for details.

import Availability
import KeyValue
import Persistence
import Reads
import ServerHost

hold(ReadingServer<Store, AvailableServer>.self)
hold(Durable<ReadingServer<Store, AvailableServer>>.self)
hold(ReadingClient<Store>.self) { servers, settings in ReadingClient(of: servers, settings) }
