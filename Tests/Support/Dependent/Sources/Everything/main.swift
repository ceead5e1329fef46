import Checkers
import Cluster
import LogReplication

var cluster = CheckedCluster<ReplicatingServer>(of: 3, seed: 1)
try cluster.startAll()
let leader = try cluster.awaitLeader()
let addresses = try Address.list("1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103")
if let address = addresses[leader] { print("\(leader) was elected; its address is \(address)") }
