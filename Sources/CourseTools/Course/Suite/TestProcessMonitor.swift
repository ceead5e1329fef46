import Console
import Foundation

/// Monitors a test process: shows its progress, and decides when it must be terminated.
struct TestProcessMonitor {
  /// Counts the tests that have started.
  struct ProgressCounter {
    /// The number of tests that earlier processes finished.
    let done: Int
    /// The total number of tests, if it is known.
    let testCount: Int?
    private var started: Set<String> = []
    private var title = ""

    init(done: Int, of total: Int?) {
      self.done = done
      testCount = total
    }

    /// Counts the tests that start in these lines of the event stream, and returns a progress line such as `test 12 of
    /// 40: a title`. Nil if no test started or reported its status.
    mutating func add(_ lines: [Substring]) -> String? {
      var running: String?
      for line in lines where SuiteEvent.Kind.began.starts(line) || SuiteEvent.Kind.status.starts(line) {
        guard let event = try? SuiteEvent(line: line) else { continue }
        started.insert(event.test)
        if case .began(let title, _, _, _) = event.payload {
          self.title = title
          running = title
        }
        if case .status(let status) = event.payload { running = "\(title): \(status)" }
      }
      let total = testCount.map { " of \($0)" } ?? ""
      return running.map { "test \(done + started.count)\(total): \($0)" }
    }
  }

  /// The maximum number of bytes to read at a time. No valid line is longer.
  private static let chunkSize = 4 << 20

  let eventStream: EventStreamFile
  /// The timeout between two events, in seconds. It exceeds the time limit of a run.
  let timeout: Int
  let terminal: Terminal
  /// The resource limits of the process tree.
  var limits = Limits()
  /// The time that remains for all tests together.
  var timeBudget: Duration?
  /// For how long the process may be stalled; nil to wait indefinitely, as for a debugger.
  var maxStall: Duration?
  /// The folder that the process may write to, if its size is limited.
  var folder: URL?
  /// Detects lines that the suite cannot have written.
  var check: EventStreamText.Check = { _ in true }

  /// Returns whether a failing test is sufficient, so that the process can be terminated.
  var shouldStop: ((TestResult) -> Bool)?

  private(set) var killReason: TestProcessResult.KillReason?
  private var bytesRead = 0
  private var sampleCount = 0
  private var isForged = false
  private var isSettled = false
  private var members: [pid_t] = []
  private(set) var clock = ActivityClock()
  private var lastChange = Duration.zero
  private var count: ProgressCounter

  init(eventStream: EventStreamFile, timeout: Int, count: ProgressCounter, terminal: Terminal) {
    self.eventStream = eventStream
    self.timeout = timeout
    self.count = count
    self.terminal = terminal
  }

  /// Polls the process, and returns whether it may continue.
  mutating func shouldContinue(_ process: pid_t) -> Bool {
    readEvents()
    guard isForged || isSettled || clock.nextSample <= .now else { return true }
    sampleCount += 1
    let statuses = ProcessTree(root: process).statuses
    members = statuses.map(\.id)
    clock.sample(statuses)
    killReason = reasonToStop(statuses)
    return killReason == nil
  }

  /// Kills descendants that are still running after the root process has exited.
  func killOrphans() {
    for process in members.dropFirst() where kill(process, 0) == 0 { kill(process, SIGKILL) }
  }

  private mutating func reasonToStop(_ statuses: [ProcessStatus]) -> TestProcessResult.KillReason? {
    if isForged { return .forged }
    if isSettled { return .settled }
    if let maxStall, clock.stalled > maxStall { return .stalled }
    if clock.elapsed - lastChange > .seconds(timeout) { return .unresponsive(seconds: timeout) }
    if let timeBudget, timeBudget <= clock.elapsed { return .deadline }
    if members.count > limits.processes { return .taskLimit("\(limits.processes) processes") }
    if statuses.contains(where: { $0.threads > limits.threads }) { return .taskLimit("\(limits.threads) threads") }
    if let folder, hasWrittenTooMuch(to: folder) { return .disk(mebibytes: limits.diskMebibytes) }
    // Leave a margin so that the suite's own watchdog, which can identify the run, triggers first.
    let mebibytes = limits.mebibytes + 1024
    return statuses.reduce(0) { $0 + $1.residentBytes } > mebibytes << 20 ? .memory(mebibytes: mebibytes) : nil
  }

  /// Whether the folder and the processes' unlinked open files together exceed the disk limit. The check is slow, so it
  /// runs only on every seventh sample.
  private func hasWrittenTooMuch(to folder: URL) -> Bool {
    guard sampleCount % 7 == 0 else { return false }
    let unlinkedBytes = members.reduce(0) { $0 + Platform.unlinkedFileBytes(of: $1) }
    return FolderTree(folder).bytes + unlinkedBytes > limits.diskMebibytes << 20
  }

  /// Reads the new lines of the event stream.
  private mutating func readEvents() {
    let added = eventStream.bytes(from: bytesRead, atMost: Self.chunkSize)
    let wasTruncated = eventStream.size < bytesRead
    let isLineTooLong = added.count == Self.chunkSize && !added.contains(UInt8(ascii: "\n"))
    if wasTruncated || isLineTooLong { isForged = true }
    guard let end = added.lastIndex(of: UInt8(ascii: "\n")) else { return }
    let completeLines = added[...end]
    bytesRead += completeLines.count
    lastChange = clock.elapsed
    let new = String(decoding: completeLines, as: UTF8.self).lines
    for line in new {
      if !check(line) { isForged = true }
    }
    if let shouldStop { isSettled = new.contains { Self.failing($0).map(shouldStop) ?? false } }
    guard terminal.showsProgress else { return }
    if let running = count.add(new) { terminal.progress(running) }
  }

  /// The partial result that a `failed` event describes; nil for any other line.
  private static func failing(_ line: Substring) -> TestResult? {
    guard SuiteEvent.Kind.failed.starts(line), let event = try? SuiteEvent(line: line),
      case .failed(let failure) = event.payload
    else { return nil }
    return TestResult(test: event.test, title: "", points: 0, section: "", failures: [failure])
  }
}
