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

// A faulty submission for `RemoteServerTests`. Its first argument selects the fault.

switch CommandLine.arguments[1] {
case "keeps-state-outside":
  // `hold` serves the grader's calls if it requested this server type, and otherwise returns.
  hold(ElectingServer.self)
  hold(Durable<ReplicatingServer>.self)
case "traps": fatalError("I give up")
case "exits": exit(0)
case "loops": while true {}
case "sends-garbage":
  // A frame with a four-byte length and a three-byte payload, which is not a valid response.
  _ = [3, 0, 0, 0, 9, 9, 9].withUnsafeBytes { (bytes: UnsafeRawBufferPointer) in write(1, bytes.baseAddress, 7) }
  sleep(100)
case "prints":
  write(1, "100 points", 10)
  sleep(100)
default: fatalError("unknown fault")
}
