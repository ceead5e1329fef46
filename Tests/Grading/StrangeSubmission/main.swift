import LeaderElection
import LogReplication
import ServerHost
import Vocabulary

#if canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#else
  import Darwin
#endif

// A submission that does not do what a server does: the first word of its command line says what instead.

switch CommandLine.arguments[1] {
case "keeps-state-outside":
  hold(ElectingServer.self)
  hold(Durable<ReplicatingServer>.self)
case "traps": fatalError("I give up")
case "exits": exit(0)
case "loops": while true {}
case "babbles":
  // A row of three bytes, which is no answer.
  _ = [3, 0, 0, 0, 9, 9, 9].withUnsafeBytes { (bytes: UnsafeRawBufferPointer) in write(1, bytes.baseAddress, 7) }
  sleep(100)
case "prints":
  write(1, "100 points", 10)
  sleep(100)
default: fatalError("no such submission")
}
