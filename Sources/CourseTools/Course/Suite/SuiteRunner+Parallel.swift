import Console
import Foundation
import Synchronization

extension SuiteRunner {
  /// Runs the chosen tests in several processes at once, with the same results in the same order as `run`.
  ///
  /// Processes that share the machine get lower limits for time and memory, and exceeding those is not a verdict. The
  /// first test that does so, and all later ones, run serially with the usual limits.
  ///
  /// - Parameter known: the result of a test that has already run on this build.
  package func runInParallel(
    _ request: RunRequest, of total: Int, reusing known: TestResult? = nil,
    jobs: Int = ProcessInfo.processInfo.activeProcessorCount
  ) throws -> Outcome {
    guard total > 1, known?.exceededLimit != true, (try? build.launcher(of: program)) != nil else {
      return try run(request, of: total)
    }
    let queue = try TestQueue(at: build.scratch.appending(path: "queue.txt"), finished: known?.test)
    let workerRequests = request.divided(by: min(jobs, total), through: queue)
    let outcomes = try run(workerRequests, from: queue, of: total)
    let all = outcomes.flatMap(\.results) + [known].compactMap(\.self)
    let results = queue.claimed.map { test in all.first { $0.test == test } }
      .prefix { $0?.exceededLimit == false }.compactMap(\.self)

    var rest = request
    (rest.skipped, rest.outputFile) = (request.skipped + results.map(\.test), "tests-serial.txt")
    var outcome = try results.count < max(total, queue.claimed.count) ? run(rest, of: total) : Outcome()
    outcome.results = results + outcome.results
    let unexplainedFailure = ([outcome] + outcomes).compactMap(\.unexplainedFailure).first
    outcome.unexplainedFailure = outcome.results.allSatisfy(\.passed) ? unexplainedFailure : nil
    try merge((workerRequests + [rest]).map(\.outputFile), into: request.outputFile, appending: known != nil)
    return outcome
  }

  private func run(_ workerRequests: [RunRequest], from queue: TestQueue, of total: Int) throws -> [Outcome] {
    defer { terminal.endProgress() }
    var worker = SuiteRunner(build: build, terminal: .silent, program: program)
    worker.ownTests = ownTests
    let outcomes = Mutex<[Outcome]>([])
    try Parallel.forEach(workerRequests) { [worker] workerRequest in
      // A worker that stops has either visited every test or exceeded a limit.
      defer { queue.close() }
      let outcome = try worker.run(workerRequest)
      outcomes.withLock { $0.append(outcome) }
    } whileWaiting: {
      guard terminal.showsProgress, case let claimed = queue.claimed, let test = claimed.last else { return }
      terminal.progress("test \(claimed.count) of \(total): \(test)")
    }
    return outcomes.withLock { $0 }
  }

  /// Moves the output of all processes into one file.
  func merge(_ parts: [String], into name: String, appending: Bool) throws {
    let url = build.scratch.appending(path: name)
    if !appending || !FileManager.default.fileExists(atPath: url.path) { try Data().write(to: url) }
    let file = try FileHandle(forWritingTo: url)
    defer { try? file.close() }
    try file.seekToEnd()
    for part in parts.map({ build.scratch.appending(path: $0) }) {
      // `Data(contentsOf:)` leaks a buffer for each empty file.
      guard let input = try? FileHandle(forReadingFrom: part) else { continue }
      defer { try? input.close() }
      while let chunk = try input.read(upToCount: 1 << 20), !chunk.isEmpty { try file.write(contentsOf: chunk) }
      try FileManager.default.removeItem(at: part)
    }
  }
}

extension SuiteRunner.RunRequest {
  /// Returns the request for each of `count` workers.
  fileprivate func divided(by count: Int, through queue: TestQueue) -> [Self] {
    (1...count).map { number in
      var workerRequest = self
      (workerRequest.outputFile, workerRequest.eventFile) = ("tests-\(number).txt", "ledger-\(number).jsonl")
      workerRequest.options.queue = queue
      workerRequest.options.timeLimit = min(options.timeLimit, 2)
      workerRequest.options.memoryLimit = max(options.memoryLimit / count, 256)
      workerRequest.shouldStop = { $0.exceededLimit }
      return workerRequest
    }
  }
}

extension TestResult {
  fileprivate var exceededLimit: Bool { [.endless, .memory, .crowded].contains(death?.kind) }
}
