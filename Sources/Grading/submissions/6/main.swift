// The submission-6 program hosts the servers and clients of a lesson 6 submission while the grader tests them. The
// grader builds it with the student's code and runs it in a sandbox. `hold` handles the tests' calls if the last
// command-line argument names its type, and otherwise returns immediately. See the ServerHost module for details.

import KeyValue
import Membership
import ServerHost

hold(ServiceServer<Store, ReconfigurableServer>.self)
hold(KeyValueServer.self)
hold(Client.self) { servers, settings in Client(of: servers, settings) }
