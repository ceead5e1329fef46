import SeededRun
import Simulator
import Vocabulary

// What a page, or any other host of a WebAssembly module, calls. Numbers go in, numbers come out.

/// The current run. A module has one run; a host that wants two of them instantiates the module twice.
nonisolated(unsafe) private var current: SeededRun?

/// Begins a run with servers S1 to S`servers`. False, and nothing changes, if there cannot be this many.
@_cdecl("boot")
public func boot(seed: UInt64, servers: Int32) -> Bool {
  guard ServerID.allowedNumbers.contains(Int(servers)) else { return false }
  current = SeededRun(servers: Int(servers), seed: seed)
  return true
}

/// Advances the run by this many simulated milliseconds, and returns how many events have been handled since it
/// began; -1 if none was begun.
@_cdecl("run")
public func run(milliseconds: Int32) -> Int64 {
  current?.run(for: .milliseconds(Int(milliseconds)))
  return current.map { Int64($0.events) } ?? -1
}

/// The hash of all that has happened in the run.
@_cdecl("digest")
public func digest() -> UInt64 { current?.digest.number ?? 0 }

/// The highest commit index of a server that runs.
@_cdecl("commit_index")
public func commitIndex() -> UInt64 { current?.commitIndex.number ?? 0 }
