/// Lets one test run at a time, without blocking the threads of those that wait.
actor TestGate {
  private var isBusy = false
  private var waiting: [CheckedContinuation<Void, Never>] = []

  func run(_ body: @Sendable () async throws -> Void) async throws {
    if isBusy { await withCheckedContinuation { waiting.append($0) } }
    isBusy = true
    defer { if waiting.isEmpty { isBusy = false } else { waiting.removeFirst().resume() } }
    try await body()
  }
}
