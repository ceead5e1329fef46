import Digest
import Foundation
import Synchronization
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

@Suite("Passwords and the status server", .deadline, .serialized, .blocking)
struct AccessTests {
  private func makeCluster(of count: Int, password: Password?) throws -> TestCluster {
    try TestCluster(of: count, clock: TestClock(), tick: .milliseconds(5)) { $0.password = password }
  }

  @Test("HMAC-SHA256 matches test cases 2 and 6 of RFC 4231")
  func hmac() {
    let shortKeyMAC = SHA256.hmac(of: Array("what do ya want for nothing?".utf8), key: Array("Jefe".utf8))
    #expect(shortKeyMAC.starts(with: [0x5B, 0xDC, 0xC1, 0x46, 0xBF, 0x60, 0x75, 0x4E]))
    let message = Array("Test Using Larger Than Block-Size Key - Hash Key First".utf8)
    let longKeyMAC = SHA256.hmac(of: message, key: [UInt8](repeating: 0xAA, count: 131))
    #expect(longKeyMAC.starts(with: [0x60, 0xE4, 0x31, 0x59, 0x1E, 0xE0, 0xB6, 0x7F]))
  }

  @Test("a handshake does not reveal the password, and its proof cannot be replayed or reflected")
  func handshake() throws {
    let password = try Password("open sesame")
    // The dialer opens the connection. Each side then proves that it knows the password, the dialer first.
    var dialer = Handshake(as: .dialer, acceptor: 2, password: password)
    var acceptor = Handshake(as: .acceptor, acceptor: 2, password: password)
    let challenge = try #require(try acceptor.receive(dialer.opening))
    let proof = try #require(try dialer.receive(challenge))

    var dialerCopy = dialer
    #expect(throws: (any Error).self, "Expected a reflected proof to be rejected.") { try dialerCopy.receive(proof) }

    let acceptorProof = try #require(try acceptor.receive(proof))
    #expect(try dialer.receive(acceptorProof) == nil && dialer.isComplete && acceptor.isComplete)
    #expect(![dialer.opening, challenge, proof, acceptorProof].contains { $0.bytes.contains(password.bytes) })

    var secondAcceptor = Handshake(as: .acceptor, acceptor: 2, password: password)
    _ = try secondAcceptor.receive(dialer.opening)
    #expect(throws: (any Error).self, "Expected a replayed proof to be rejected.") { try secondAcceptor.receive(proof) }
  }

  @Test("Redis clients must authenticate")
  func redis() throws {
    let cluster = try makeCluster(of: 3, password: try Password("secret"))
    let client = try cluster.connect(to: 2)
    for (command, reply) in [
      ("SET a 1", "-NOAUTH"), ("RAFT STATUS", "-NOAUTH"), ("HELLO 3", "-NOAUTH"), ("AUTH secre", "-WRONGPASS"),
      ("AUTH root secret", "-WRONGPASS"), ("GET a", "-NOAUTH"), ("AUTH secret", "+OK"), ("INCR a", ":1"),
    ] { #expect(try cluster.reply(to: command, of: client).hasPrefix(reply), "\(command)") }
  }

  /// S1's password, the password of the process that connects to it, and the expected reason for the rejection.
  private static let mismatches: [(String?, String?, String)] = [
    ("secret", nil, "a password is required"), ("secret", "other", "the password is wrong"),
    (nil, "secret", "was started without one"),
  ]

  @Test("servers with different passwords reject each other", arguments: mismatches)
  func servers(serverPassword: String?, otherPassword: String?, reason: String) throws {
    let cluster = try makeCluster(of: 1, password: try serverPassword.map { try Password($0) })
    let password = try otherPassword.map { try Password($0) }
    try cluster.start(2) {
      $0.isJoining = true
      $0.password = password
    }
    try cluster.awaitLogLine("rejected by S1: ")
    #expect(cluster.logLines.contains { $0.contains(reason) })
    #expect(cluster.nodes[1]?.network.knows(2) == false)
  }

  @Test("a StoreClient needs the same password as the servers", arguments: mismatches + [("secret", "secret", "done")])
  func storeClient(serverPassword: String?, otherPassword: String?, outcome: String) throws {
    let cluster = try makeCluster(of: 1, password: try serverPassword.map { try Password($0) })
    let addresses = cluster.addresses
    let password = try otherPassword.map { try Password($0) }
    let result = ThreadResult()
    Thread.detachNewThread {
      do {
        try StoreClient(of: addresses, in: "test", password: password).put("a", [1])
        result.text.withLock { $0 = "done" }
      } catch {
        result.text.withLock { $0 = "\(error)" }
      }
    }
    try cluster.run(until: { result.text.withLock { !$0.isEmpty } }, "the call to finish")
    #expect(result.text.withLock { $0 }.contains(outcome))
  }

  @Test(
    "a password file must contain exactly one valid line",
    arguments: [
      ("a b\n", "a b"), ("\u{FEFF}é\r\n", "é"), ("a", "a"), ("\n", nil), ("a\nb\n", nil), ("a\0b\0", nil),
      ("a \n", nil),
    ] as [(String, String?)])
  func files(contents: String, password: String?) throws {
    let file = FileManager.default.temporaryDirectory.appending(path: "password-\(UUID())")
    try Data(contents.utf8).write(to: file)
    defer { try? FileManager.default.removeItem(at: file) }
    #expect((try? Password(contentsOfFile: file.path))?.bytes == password.map { Array($0.utf8) })
  }

  @Test(
    "a server listens beyond loopback only with a password, or if that is explicitly waived",
    arguments: [("127.0.0.2", false), ("::1", false), ("0.0.0.0", true), ("::", true), ("192.0.2.1", true)],
    ["peers", "redis", "status"])
  func exposure(address: (host: String, isExposed: Bool), port: String) throws {
    // Nothing listens or connects here: the configuration is only inspected.
    let (local, other) = (Address(host: "127.0.0.1", port: 1), Address(host: address.host, port: 2))
    var configuration = try NodeConfiguration(
      1, of: "test", at: [1: local], redis: port == "redis" ? other : nil, folder: "/no/such/folder")
    if port == "peers" { configuration.listen = other }
    if port == "status" { configuration.status = other }
    let failure = #expect(throws: ClusterFailure.self) { try Node<TestCluster.Server>(configuration) { _ in } }
    #expect(failure?.description.contains("--allow-unauthenticated") == address.isExposed)
    configuration.allowsUnauthenticated = true
    try configuration.checkExposure()
    configuration.allowsUnauthenticated = false
    configuration.password = try Password("secret")
    try configuration.checkExposure()
    // 115 and 101 are the first bytes of "secret".
    #expect(!"\(configuration)".contains("115, 101"), "Expected the description to omit the password.")
  }

  @Test("the cluster name is escaped in every output format and survives a restart")
  func escaping() throws {
    let cluster = try TestCluster(of: 1, startingServers: false)
    cluster.name = "a \"b\"\\\n\t%41\u{600}<i>&\"\u{301}"
    for _ in 1...2 {
      cluster.kill(1)
      try cluster.start(1)
    }

    let json =
      try JSONSerialization.jsonObject(with: Data(cluster.httpBody("/status.json", of: 1).utf8)) as? [String: Any]
    #expect(json?["cluster"] as? String == cluster.name)
    func bodyContains(_ text: String, in path: String) throws -> Bool {
      try cluster.httpBody(path, of: 1).utf8.contains(text.utf8)
    }
    #expect(try bodyContains("cluster=\"a \\\"b\\\"\\\\\\n\t%41\u{600}<i>&\\\"\u{301}\",", in: "/metrics"))
    #expect(try bodyContains("\u{600}&lt;i&gt;&amp;&quot;", in: "/"))
    #expect(cluster.nodes[1]?.status.text.contains("cluster:a \"b\"\\\\n\\t%41") == true)
    #expect(!cluster.logLines.contains { $0.utf8.contains(0x0A) })
  }

  @Test("the status server follows HTTP/1.1")
  func http() throws {
    let cluster = try TestCluster(of: 1, groups: 3)
    func response(to line: String) throws -> String { try cluster.http("\(line) HTTP/1.1\r\nHost: x\r\n\r\n", to: 1) }
    for (line, status, text) in [
      ("POST /", "405", "Allow: GET, HEAD\r\n"), ("GET http://x:1/metrics?a", "200", "raft_term"),
      ("GET /status.json?x=1&group=%32&subgroup=1", "200", "\"group\": 2"), ("GET /?group=x", "400", "a single number"),
      ("GET /?group=1&group=2", "400", "a single number"), ("GET /?group=3", "404", "no such group"),
      ("GET / x", "400", "malformed"), ("GET /" + String(repeating: "x", count: 40_000), "431", "16 KiB"),
    ] {
      let httpResponse = try response(to: line)
      #expect(httpResponse.hasPrefix("HTTP/1.1 \(status) ") && httpResponse.contains(text), "\(line.prefix(50))")
    }

    let head = try response(to: "HEAD /other")
    let body = try cluster.httpBody("/other", of: 1)
    #expect(head.hasSuffix("\r\n\r\n") && head.contains("Content-Length: \(body.utf8.count)\r\n"))
  }
}

/// Passes a result from a client's thread to the test.
private final class ThreadResult: Sendable {
  let text = Mutex("")
}
