import Cluster
import Foundation
import TestTraits
import Testing

@testable import RaftCluster

@Suite("RaftClient", .deadline)
struct ClientTests {
  private let timeout = TestService.timeout

  @Test("concurrent commands are executed exactly once, through the loss of the leader")
  func concurrentCalls() async throws {
    try await TestService.withServers(3) { service in
      let nodes = try await service.startAll()
      let client = try service.client()
      // `append` returns its command position.
      let positions = try await withThrowingTaskGroup(of: [Int: String].self) { group in
        for caller in 0..<64 {
          group.addTask {
            var positions: [Int: String] = [:]
            for text in (0..<8).map({ "\(caller).\($0)" }) {
              if text == "0.3" { try await service.stop(awaitLeader(among: nodes).status.id) }
              positions[try await client.append(text)] = text
              if caller % 16 == 0 { #expect(try await client.texts.contains(text)) }
            }
            return positions
          }
        }
        return try await group.reduce(into: [:]) { $0.merge($1) { first, _ in first } }
      }
      #expect(try await client.texts == (1...512).map { positions[$0] })
    }
  }

  @Test("a command that reports that it was not executed never is, however it races with cancellation")
  func cancellationRaces() async throws {
    try await TestService.withServers(1) { service in
      try await service.start(1)
      let client = try service.client()
      try await client.append("first")
      var outcomes: [String: Result<Int, any Error>] = [:]
      for round in 0..<40 {
        let roundTexts = (0..<16).map { "\(round).\($0)" }
        let tasks = roundTexts.map { text in (text, Task { try await client.append(text) }) }
        for _ in 0..<round { await Task.yield() }
        for (_, task) in tasks.shuffled().prefix(12) { task.cancel() }
        for (text, task) in tasks { outcomes[text] = await task.result }
      }

      try await client.append("last")
      let texts = try await client.texts
      #expect(Set(texts).count == texts.count)
      for (text, outcome) in outcomes {
        switch outcome {
        case .success(let position): #expect(texts[position - 1] == text)
        case .failure(RaftError.notExecuted(.cancelled)): #expect(!texts.contains(text))
        case .failure(let error): #expect(error as? RaftError == .outcomeUnknown(.cancelled))
        }
      }
    }
  }

  @Test("without a server, calls time out, overflow or are cancelled, and none is executed later")
  func unreachable() async throws {
    try await TestService.withServers(1) { service in
      let client = try service.client(maxCalls: 2)
      let error = await #expect(throws: RaftError.self) { try await client.submit(.append("a"), timeout: .seconds(1)) }
      #expect(
        error?.localizedDescription
          == "the call was not executed: it timed out (no leader replied; cannot connect to {S1})")
      let errors = await withTaskGroup(of: RaftError?.self) { group in
        for _ in 1...3 { group.addTask { await #expect(throws: RaftError.self) { try await client.append("b") } } }
        // Only the call that overflows the queue ends by itself.
        var errors = [await group.next() ?? nil]
        group.cancelAll()
        for await error in group { errors.append(error) }
        return errors
      }
      #expect(errors == [.notExecuted(.queueFull), .notExecuted(.cancelled), .notExecuted(.cancelled)])
      try await service.start(1)
      #expect(try await client.append("c") == 1)
    }
  }

  @Test("a wrong cluster name or password is reported at once, and the right ones work")
  func access() async throws {
    let password = try Password("secret")
    try await TestService.withServers(1, options: { $0.password = password }) { service in
      #expect(try await service.start(1).submit(.append("a"), timeout: timeout) == "1")
      for (name, password, cause) in [("other", password, "cluster"), ("test", nil, "password")] {
        let client = try RaftClient<TextList>(of: service.addresses, in: name, password: password)
        let error = await #expect(throws: RaftError.self) { try await client.append("b") }
        guard case .notExecuted(.refused(let reason))? = error else { throw error ?? CancellationError() }
        #expect(reason.contains(cause))
      }
    }
  }

  @Test("a command that the leader cannot decode does not fail the others in its batch")
  func mixedBatch() async throws {
    try await TestService.withServers(1) { service in
      let client = try service.client(of: NewerTextList.self)
      let tasks = [.append("a"), .clear, .append("b")].map { (command: NewerTextList.Command) in
        Task { try await client.submit(command, timeout: timeout) }
      }
      // Wait until the client's event loop has queued all three commands.
      try await waitUntil { client.loop.pendingCalls == 3 }
      try await service.start(1)
      #expect(Set([try await tasks[0].value, try await tasks[2].value]) == ["1", "2"])
      let error = await #expect(throws: RaftError.self) { try await tasks[1].value }
      #expect(error?.description.contains(#"refused it: cannot decode Command from {"clear":{}}"#) == true)
    }
  }

  @Test("large calls and results work up to their limits")
  func sizes() async throws {
    try await TestService.withServers(1) { service in
      let node = try await service.start(1)
      let client = try service.client()
      let text = String(repeating: "x", count: CallBatch.maxCallSize - 30)
      // The query `.filler` and the command `.reply` return a text of the given size.
      try await withThrowingTaskGroup(of: Int.self) { group in
        for _ in 1...5 {
          group.addTask { try await client.append(text) }
          group.addTask { try await client.query(.filler(bytes: 700_000), timeout: timeout)[0].utf8.count }
        }
        let sum = try await group.reduce(0, +)
        // The appends return the positions 1 to 5, and the queries return their lengths.
        #expect(sum == 15 + 5 * 700_000)
      }
      let tooLong = await #expect(throws: RaftError.self) { try await node.submit(.append(text + text)) }
      #expect(tooLong?.description.hasPrefix("the call was not executed: its encoding has") == true)
      await #expect(throws: RaftError.outcomeUnknown(.other("the result is too large (16777218 bytes)"))) {
        try await node.submit(.reply(bytes: CallBatch.maxResultSize), timeout: timeout)
      }
    }
  }

  @Test("a client whose session was evicted opens another, and readers open none")
  func eviction() async throws {
    try await TestService.withServers(1, options: { $0.settings.service.sessions = .init(count: 1) }) { service in
      let node = try await service.start(1)
      let firstClient = try service.client()
      let secondClient = try service.client()
      for (index, client) in [firstClient, secondClient, firstClient, secondClient].enumerated() {
        #expect(try await client.append("a") == index + 1)
      }

      // Twenty readers would add twenty entries if they opened sessions.
      try await waitUntil { node.status.commitIndex >= 11 }
      let indexBeforeReads = node.status.lastIndex
      for _ in 1...20 { #expect(try await service.client().texts.count == 4) }
      #expect(node.status.lastIndex < indexBeforeReads + 20)
    }
  }

  @Test("a deallocated client ends its thread")
  func deallocation() async throws {
    try await TestService.withServers(1) { service in
      try await service.start(1)
      weak var loop: ClientLoop?
      do {
        let client = try service.client()
        loop = client.loop
        try await client.append("a")
      }
      try await waitUntil { loop == nil }
    }
  }
}
