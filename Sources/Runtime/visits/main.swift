// A program that uses a cluster: it counts how often it was run. Start a cluster, and then, in another terminal, the
// program, with the addresses that the first command has printed:
//
//     swift run lab cluster
//     swift run visits 1=127.0.0.1:6404,2=127.0.0.1:6405,3=127.0.0.1:6406
//
// It also works while servers are killed: `swift run lab cluster --kill-every 3`.

import Cluster
import Foundation

extension StoreClient {
  /// Adds one to a number in the store. If another program was faster, it begins again.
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
  print("This visit is not counted: \(error). Does the cluster run, at \(addresses)?")
  exit(1)
}
