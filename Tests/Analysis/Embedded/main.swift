import SeededRun
import Simulator

#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

// Runs seeds natively, and prints the seed, the digest (a hash of all events) and some statistics for each run.
//
//   embedded SERVERS MILLISECONDS SEED…
//
// A WebAssembly module must produce the same digests (see `Tests/Analysis/Embedded/check`).

let numbers = CommandLine.arguments.dropFirst().map { UInt64($0) ?? 0 }
guard numbers.count > 2, (1...64).contains(numbers[0]), (1...1_000_000).contains(numbers[1]) else {
  print("usage: embedded SERVERS MILLISECONDS SEED… with 1 to 64 servers, for example: embedded 5 10000 1 2 3")
  exit(64)
}
let servers = Int(numbers[0])
let milliseconds = Int(numbers[1])

for seed in numbers.dropFirst(2) {
  var run = SeededRun(servers: servers, seed: seed)
  run.run(for: .milliseconds(milliseconds))

  var splitRun = SeededRun(servers: servers, seed: seed)
  splitRun.run(for: .milliseconds(milliseconds / 2))
  splitRun.run(for: .milliseconds(milliseconds - milliseconds / 2))
  guard splitRun.digest == run.digest else {
    print("seed \(seed): expected digest \(run.digest) when run in two halves, but got \(splitRun.digest)")
    exit(1)
  }
  print(
    "\(seed) \(run.digest.number) \(run.events) events, commit index \(run.commitIndex),",
    "\(run.simulation.clients.ended) calls,",
    "\(run.simulation.world.outcomes.count) membership changes,",
    "\(run.simulation.world.coverage[.snapshot]) snapshots,",
    "\(run.simulation.world.coverage[.crash]) crashes")
}
