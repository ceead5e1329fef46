import Availability
import Checkers
import KeyValue
import LabSuite
import Linearizability
import Persistence
import Reads
import Schedules
import Simulator
import StoreHistory
import Vocabulary

/// A key-value server without a disk that serves reads as this lesson describes.
typealias StoreServer = ReadingServer<Store, AvailableServer>

/// The test harness for this lesson. Its reports decode the store's commands, and it can shrink a run whose history is
/// not linearizable.
let lab = Lab<Submitted<StoreServer>>(lesson: 8).describing(with: Wording().forStore)
  .checkingHistory { try $0.expectLinearizable(within: $1) }.serving(storeUsers())

/// The test harness for servers that write their persistent state to disk.
let durableLab = Lab<Submitted<Durable<StoreServer>>>(lesson: 8).describing(with: Wording().forStore)
  .checkingHistory { try $0.expectLinearizable(within: $1) }.serving(storeUsers())

/// A cluster of this lesson's servers. `Submitted` marks the code under test, which the grader runs in a separate
/// process.
typealias Cluster = CheckedCluster<Submitted<StoreServer>>

/// The client under test.
typealias SubmittedClient = Submitted<StoreServer>.Client

/// The clients that an adversary directs. They write new values to the key "a", and read it.
private func storeUsers<Server: Service>() -> Users<Server> where Server.Client == SubmittedClient {
  Users(workload: { _, count, random in random.chance(0.7) ? put("\(count)") : get }, finalCommands: [get], read: get) {
    SubmittedClient(of: $0.servers, $0.simulation.settings.service)
  }
}

/// Client settings with short retry timeouts, so that a client tries another server before an isolated leader steps
/// down.
let fastRetries = ServiceSettings(retry: .milliseconds(5) ... .milliseconds(10), maxRetryTimeout: .milliseconds(20))

/// Settings that enable leases. Consecutive leases alternate between two timers. The heartbeat interval is long enough
/// that a lease expires before its timer is reused.
let withLeases = Settings(
  election: ElectionSettings(heartbeatInterval: .milliseconds(100)), service: fastRetries,
  reads: ReadSettings(mode: .lease))

/// Returns the UTF-8 bytes of a string.
func bytes(_ text: String) -> [UInt8] { Array(text.utf8) }

/// A client that only reads. The test sends its requests directly.
let reader: ClientID = 9

/// The timer that ends a CheckQuorum period.
let quorumCheck = Timer("quorum check")

/// Returns a workload that consists mostly of reads. Every value that it writes is unique.
func mostlyReads(keys: Int) -> Workload {
  { client, count, random in
    let key = "k\(random.below(UInt64(keys)))"
    let value = bytes("\(client.number).\(count) ")
    let command: StoreCommand =
      switch random.below(10) {
      case 0...5: .get(key)
      case 6, 7: .put(key, value)
      case 8: .append(key, value)
      default: .delete(key)
      }
    return command.bytes
  }
}

/// Returns a command that stores `value` under the key "a".
func put(_ value: String) -> [UInt8] { StoreCommand.put("a", bytes(value)).bytes }

/// A command that reads the key "a".
let get = StoreCommand.get("a").bytes
