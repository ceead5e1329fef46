import Foundation

/// Long loops run a sample of their rounds by default, and all of them with `RAFTLABS_FULL_SIZE=1`, as in CI.
package enum TestSize {
  package static func choose(quick: Int, full: Int) -> Int {
    ProcessInfo.processInfo.environment["RAFTLABS_FULL_SIZE"] == "1" ? full : quick
  }
}
