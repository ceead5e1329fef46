import Console
import Foundation

/// Watches a process that runs tests: shows how far it is, and says when it must be ended.
struct TestProcessMonitor {
  /// How far a suite is.
  struct Count {
    /// The tests that earlier rounds finished.
    let done: Int
    /// How many tests there are in all, if that is known.
    let of: Int?
    private var begun: Set<String> = []

    init(done: Int, of total: Int?) {
      self.done = done
      of = total
    }

    /// Counts the tests that began in these lines of a ledger, and returns which one runs now:
    /// `test 12 of 40: a title`. Nil if no test began.
    mutating func add(_ lines: [Substring]) -> String? {
      var running: String?
      for line in lines where SuiteEvent.Kind.began.starts(line) {
        guard let event = try? SuiteEvent(line: line), case .began(let title, _, _, _) = event.payload else { continue }
        begun.insert(event.test)
        running = title
      }
      let total = of.map { " of \($0)" } ?? ""
      return running.map { "test \(done + begun.count)\(total): \($0)" }
    }
  }

  /// What is read of a ledger at a time, in bytes. No line is longer.
  private static let chunk = 4 << 20

  let ledger: EventStreamFile
  /// How long the ledger may stay as it is, in seconds: longer than a run may take.
  let patience: Int
  let terminal: Terminal
  /// What the process and everything that it starts may use.
  var limits = Limits()
  /// The end of the time for all of it.
  var deadline: ContinuousClock.Instant?
  /// The folder that the process may write to, if its size is limited.
  var folder: URL?
  /// Tells lines that the suite may have written from others.
  var check: EventStreamText.Check = { _ in true }

  /// Whether a failing test says enough, so that the process may be ended.
  var isEnough: ((TestResult) -> Bool)?

  private(set) var stop: TestProcessResult.Stop?
  private var size = 0
  private var looks = 0
  private var isForged = false
  private var hasEnough = false
  private var members: [pid_t] = []
  private var processors = ProcessorWatch()
  private var lastChange = ContinuousClock.now
  private var count: Count

  init(ledger: EventStreamFile, patience: Int, count: Count, terminal: Terminal) {
    self.ledger = ledger
    self.patience = patience
    self.count = count
    self.terminal = terminal
  }

  /// Whether the process may go on.
  mutating func mayGoOn(_ process: pid_t) -> Bool {
    looks += 1
    readLedger()
    let tree = ProcessTree(root: process)
    members = tree.members
    stop = reasonToStop(tree)
    return stop == nil
  }

  /// Ends processes that were part of the tree, and still run after its root has ended.
  func endStragglers() {
    for process in members.dropFirst() where kill(process, 0) == 0 { kill(process, SIGKILL) }
  }

  private mutating func reasonToStop(_ tree: ProcessTree) -> TestProcessResult.Stop? {
    if isForged { return .forged }
    if hasEnough { return .enough }
    if ContinuousClock.now - lastChange > .seconds(patience) { return .silent(seconds: patience) }
    if let deadline, deadline <= .now { return .deadline }
    if members.count > limits.processes { return .crowd("\(limits.processes) processes") }
    if members.contains(where: { Platform.threads(of: $0) > limits.threads }) {
      return .crowd("\(limits.threads) threads")
    }
    if folder != nil, processors.findsTooMuch(in: members) { return .busy }
    if let folder, hasWrittenTooMuch(to: folder) { return .disk(mebibytes: limits.diskMebibytes) }
    // The suite's own watchdog comes first, because it knows the run.
    let mebibytes = limits.mebibytes + 1024
    return tree.memory > mebibytes << 20 ? .memory(mebibytes: mebibytes) : nil
  }

  /// Whether a folder holds more than the limit, together with the open files of the processes that no folder lists.
  /// The answer takes a moment, so only every twentieth look asks.
  private func hasWrittenTooMuch(to folder: URL) -> Bool {
    guard looks % 20 == 0 else { return false }
    let unlisted = members.reduce(0) { $0 + Platform.unlistedBytes(of: $1) }
    return FolderTree(folder).bytes + unlisted > limits.diskMebibytes << 20
  }

  /// Reads the lines that were added to the ledger.
  private mutating func readLedger() {
    let added = ledger.bytes(from: size, atMost: Self.chunk)
    if ledger.size < size || added.count == Self.chunk && !added.contains(0x0A) { isForged = true }
    guard let end = added.lastIndex(of: 0x0A) else { return }
    let whole = added[...end]
    size += whole.count
    lastChange = .now
    let new = String(decoding: whole, as: UTF8.self).lines
    for line in new {
      if !check(line) { isForged = true }
    }
    if let isEnough { hasEnough = new.contains { Self.failing($0).map(isEnough) ?? false } }
    guard terminal.showsProgress else { return }
    if let running = count.add(new) { terminal.progress(running) }
  }

  /// The test that fails, as far as one line of the ledger tells.
  private static func failing(_ line: Substring) -> TestResult? {
    guard SuiteEvent.Kind.failed.starts(line), let event = try? SuiteEvent(line: line),
      case .failed(let failure) = event.payload
    else { return nil }
    return TestResult(test: event.test, title: "", points: 0, section: "", failures: [failure])
  }
}
