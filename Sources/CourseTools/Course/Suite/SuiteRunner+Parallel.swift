import Console
import Foundation
import Synchronization

extension SuiteRunner {
  /// Runs the chosen tests in several processes at once, with the same results in the same order as `run`.
  ///
  /// Processes that share the machine get lower limits for time and memory, and exceeding those is not a verdict. The
  /// first test that does so, and all later ones, run serially with the usual limits.
  ///
  /// - Parameters:
  ///   - early: quick tests that one process runs before it joins the others.
  ///   - preview: receives their results while the others run, unless one exceeded a limit. It returns a prefix for the
  ///     progress line. The results of direct tests are final.
  package func runInParallel(
    _ request: RunRequest, of total: Int, startingWith early: [String] = [],
    jobs: Int = ProcessInfo.processInfo.activeProcessorCount, preview: ([TestResult]) -> String = { _ in "" }
  ) throws -> Outcome {
    guard total > 1, (try? build.launcher(of: program)) != nil else { return try run(request, of: total) }
    let queue = try TestQueue(at: build.scratch.appending(path: "queue.txt"), excluding: early)
    var jobs = (1...min(jobs, total)).map { Job(request: request.forWorker("\($0)", of: min(jobs, total), queue)) }
    if !early.isEmpty {
      jobs[0].early = request.forWorker("early", of: jobs.count, nil)
      jobs[0].early?.included = early
    }
    let (outcomes, previewed) = try run(jobs, from: queue, of: total, preview: preview)
    let all = outcomes.flatMap(\.results)
    let inSerialOrder = queue.claimed.map { test in all.first { $0.test == test } }
    var results = inSerialOrder.prefix { $0?.exceededLimit == false }.compactMap(\.self)
    let isComplete = results.count >= max(total, queue.claimed.count)
    results += previewed.filter { $0.kind == .direct && !results.map(\.test).contains($0.test) }
    var rest = request
    rest.skipped = request.skipped + results.map(\.test)
    rest.outputFile = "tests-serial.txt"
    var outcome = try isComplete ? Outcome() : run(rest, of: total)
    outcome.results = results + outcome.results
    let unexplainedFailure = ([outcome] + outcomes).compactMap(\.unexplainedFailure).first
    outcome.unexplainedFailure = outcome.results.allSatisfy(\.passed) ? unexplainedFailure : nil
    let requests = jobs.compactMap(\.early) + jobs.map(\.request) + [rest]
    try merge(requests.map(\.outputFile), into: request.outputFile)
    return outcome
  }

  /// The processes that one worker runs, one after the other.
  private struct Job {
    var early: RunRequest?
    let request: RunRequest
  }

  private func run(
    _ jobs: [Job], from queue: TestQueue, of total: Int, preview: ([TestResult]) -> String
  ) throws -> (outcomes: [Outcome], previewed: [TestResult]) {
    defer { terminal.endProgress() }
    var worker = SuiteRunner(build: build, terminal: .silent, program: program)
    worker.ownTests = ownTests
    let outcomes = Mutex<[Outcome]>([])
    let earlyResults = Mutex<[TestResult]>([])
    var prefix: String?
    try Parallel.forEach(jobs) { [worker] job in
      // A worker that stops has either visited every test or exceeded a limit.
      defer { queue.close() }
      if let early = try job.early.map({ try worker.run($0) }) {
        outcomes.withLock { $0.append(early) }
        guard !early.results.contains(where: \.exceededLimit) else { return }
        earlyResults.withLock { $0 = early.results }
      }
      let outcome = try worker.run(job.request)
      outcomes.withLock { $0.append(outcome) }
    } whileWaiting: {
      if prefix == nil, case let results = earlyResults.withLock({ $0 }), !results.isEmpty { prefix = preview(results) }
      guard terminal.showsProgress, case let claimed = queue.claimed, let test = claimed.last else { return }
      terminal.progress("\(prefix ?? "")test \(claimed.count) of \(total): \(test)")
    }
    return (outcomes.withLock { $0 }, earlyResults.withLock { $0 })
  }

  /// Moves the output of all processes into one file.
  func merge(_ parts: [String], into name: String, appending: Bool = false) throws {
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
  /// Returns the request for one of `count` processes that share the machine.
  fileprivate func forWorker(_ name: String, of count: Int, _ queue: TestQueue?) -> Self {
    var request = self
    request.outputFile = "tests-\(name).txt"
    request.eventFile = "ledger-\(name).jsonl"
    request.options.queue = queue
    request.options.timeLimit = min(options.timeLimit, 2)
    request.options.memoryLimit = max(options.memoryLimit / count, 256)
    request.shouldStop = { $0.exceededLimit }
    return request
  }
}

extension TestResult {
  fileprivate var exceededLimit: Bool { [.timedOut, .memory, .resourceLimit].contains(termination?.kind) }
}
