// The visits program is an example of using `StoreClient`. It counts its own runs by incrementing a key in the cluster.
// Start a cluster, then run the program in another terminal with the addresses that the cluster printed:
//
//     swift run lab cluster
//     swift run visits 1=127.0.0.1:6404,2=127.0.0.1:6405,3=127.0.0.1:6406
//
// The program also works while servers are being killed: `swift run lab cluster --kill-every 3`.

import Cluster
import Foundation

extension StoreClient {
  /// Increments a counter with compare-and-swap, retrying if another client changes it first.
  func increment(_ key: String) throws -> Int {
    while true {
      let old = try get(key)
      let number = (old.flatMap { Int(String(decoding: $0, as: UTF8.self)) } ?? 0) + 1
      if try compareAndSwap(key, old, Array("\(number)".utf8)) { return number }
    }
  }
}

let addresses = CommandLine.arguments.dropFirst().first ?? "1=127.0.0.1:6404,2=127.0.0.1:6405,3=127.0.0.1:6406"
do {
  let store = try StoreClient(of: Address.list(addresses))
  print("This is visit \(try store.increment("visits")).")
} catch {
  print("Could not count this visit: \(error). Is the cluster running at \(addresses)?")
  exit(1)
}
