import Linearizability
import Testing

@testable import Cluster
@testable import raft

@Suite("What the clients of a trial write down")
struct TrialTests {
  @Test("a call that no server has received is in no history; one whose server ends is", arguments: [false, true])
  func lostCalls(isReceived: Bool) throws {
    let address = Address(host: "127.0.0.1", port: try TestPorts.take(1)[0])
    let listener = isReceived ? try Socket.listening(at: address) : nil
    let client = TrialClient(1, ports: [address.port])
    var history = History<KeyValueModel>()
    try client.call((.delete("k"), "DEL k"), in: &history)
    var server: Connection?
    let end = Moment.now + .seconds(60)
    while !client.isIdle, .now < end {
      server = server ?? listener?.accepted().map { Connection($0) }
      server?.receive(limit: 100)
      if server?.input.isEmpty == false { server = nil }
      try client.advance(in: &history)
    }
    // Only the deletion can explain that a value is gone.
    history.finish(history.call(.put("k", "v"), by: 2), with: .done)
    history.finish(history.call(.get("k"), by: 2), with: .value(nil))
    let isExplained =
      if case .linearizable = LinearizabilityChecker(KeyValueModel()).check(history) { true } else { false }
    #expect(client.isIdle && isExplained == isReceived)
  }
}
