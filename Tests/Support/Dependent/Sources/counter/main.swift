// The counter program runs one server of the replicated counter, or acts as its client.

import Cluster
import CounterService
import Foundation
import Vocabulary

let usage = """
  usage: counter serve ID FOLDER    runs server ID, with its data in FOLDER
         counter increment [TIMES]  increments the counter, and prints the new count
         counter get                prints the count and the billed amount
  COUNTER_SERVERS lists the servers. The default is 1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103.
  """

func log(_ line: String) { FileHandle.standardError.write(Data("\(line)\n".utf8)) }

func serve(_ id: ServerID, in folder: String, of servers: [ServerID: Address]) throws {
  var plan = try NodeConfiguration(id, of: "counter", at: servers, redis: nil, folder: folder)
  // The default is 64 MiB. This interval lets you see a snapshot after about a hundred increments.
  plan.settings.snapshots.interval = 4096
  let node = try Node<CounterServer>(plan, log: log)
  var job = BillingJob(plan.settings)
  var nextStep = ContinuousClock.now
  var snapshot = node.server().base
  while true {
    // Run one round of the event loop.
    try node.turn(waitingAtMost: .milliseconds(100))
    if .now >= nextStep {
      job.step(on: node.server()) { entry, term in node.propose(entry, expecting: term) }
      nextStep = .now + .milliseconds(500)
    }
    if node.server().base != snapshot {
      snapshot = node.server().base
      log("\(id) has a snapshot through \(snapshot)")
    }
  }
}

func call(_ command: CounterCommand, times: Int, of servers: [ServerID: Address]) throws {
  let client = try ClusterClient(of: servers, in: "counter")
  var result: [UInt8] = []
  for _ in 1...times { result = try client.execute(command.bytes) }
  print(String(decoding: result, as: UTF8.self))
}

do {
  let list = ProcessInfo.processInfo.environment["COUNTER_SERVERS"]
  let servers = try Address.list(list ?? "1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103")
  let arguments = Array(CommandLine.arguments.dropFirst())
  if arguments.count == 3, arguments[0] == "serve", let id = Int(arguments[1]), (1...64).contains(id) {
    try serve(ServerID(id), in: arguments[2], of: servers)
  } else if arguments.count == 2, arguments[0] == "increment", let times = Int(arguments[1]), times >= 1 {
    try call(.increment, times: times, of: servers)
  } else if arguments == ["increment"] || arguments == ["get"] {
    try call(arguments == ["get"] ? .get : .increment, times: 1, of: servers)
  } else {
    log(usage)
    exit(64)
  }
} catch {
  log("counter: \(error)")
  exit(1)
}
