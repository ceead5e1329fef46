import SeededRun
import Simulator
import Vocabulary

// The functions that the WebAssembly module exports to the program that loads it, such as a web page. They take and
// return only numbers.

/// The current run. A module has one run; a program that wants two of them instantiates the module twice.
nonisolated(unsafe) private var current: SeededRun?

/// Starts a run with servers S1 to S`servers`. Returns false, and changes nothing, if that number is out of range.
@_cdecl("boot")
public func boot(seed: UInt64, servers: Int32) -> Bool {
  guard ServerID.allowedNumbers.contains(Int(servers)) else { return false }
  current = SeededRun(servers: Int(servers), seed: seed)
  return true
}

/// Advances the run by this many simulated milliseconds. Returns the total number of events, or -1 if there is no run.
@_cdecl("run")
public func run(milliseconds: Int32) -> Int64 {
  current?.run(for: .milliseconds(Int(milliseconds)))
  return current.map { Int64($0.events) } ?? -1
}

/// The hash of all that has happened in the run.
@_cdecl("digest")
public func digest() -> UInt64 { current?.digest.number ?? 0 }

/// The highest commit index among the running servers.
@_cdecl("commit_index")
public func commitIndex() -> UInt64 { current?.commitIndex.number ?? 0 }
