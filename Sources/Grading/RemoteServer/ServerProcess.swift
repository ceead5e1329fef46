import Bytes
import Foundation
import ServerHost
import SuiteProtocol
import Synchronization
import Wire

/// A child process that hosts untrusted servers or clients. It receives events and returns effects.
///
/// If the process times out, exits, exceeds its memory limit or sends a malformed response, it is killed and every
/// later call returns nil. `failure` keeps the first reason.
///
/// This class does not confine the process: the command that starts it must do that. It also does not limit or kill the
/// process's descendants, and sending a call has no timeout, so it blocks if the pipe is full and the process has
/// stopped reading. The grader's `Supervisor` and `TestProcessMonitor` cover those cases from outside the judge.
package final class ServerProcess: Sendable {
  /// The limits on a process, checked only while waiting for a response. An `ActivityClock` measures the times.
  package struct Limits: Sendable {
    /// The time for all calls of the current run.
    package var run = Duration.seconds(10)
    /// The time for the next bytes of a response. It is far longer than an event takes.
    package var response = Duration.seconds(5)
    /// The maximum resident memory, in MiB.
    package var mebibytes = 4096

    package init() {}
  }

  private struct State {
    var pipe: FramePipe
    var limits = Limits()
    var clock = ActivityClock()
    var failure: SubmissionFailure?
  }

  private let process = Process()
  /// The anonymous file that receives the process's standard error. Its contents are untrusted.
  private let output: FileHandle
  private let state: Mutex<State>
  /// The pipes stay open as long as this object does.
  private let pipes: [Pipe]
  /// The calls that are queued for replay, to check determinism.
  private let probes = Mutex(DeterminismProbeQueue())
  /// The allocator for the numbers of hosted values: the free list, and the lowest number that was never used.
  private let numbers = Mutex<(free: [Int], next: Int)>(([], 0))

  /// Starts a program that hosts the server or client type named `typeName`.
  ///
  /// - Parameter command: the program's absolute path, and its arguments. `typeName` is appended as the last argument.
  package init(_ command: [String], hosting typeName: String) throws {
    // Otherwise the child could kill the judge by closing its end of the pipe.
    signal(SIGPIPE, SIG_IGN)
    let calls = Pipe()
    let responses = Pipe()
    output = try Self.makeAnonymousFile()
    process.executableURL = URL(filePath: command[0])
    process.arguments = command.dropFirst() + [typeName]
    process.environment = Self.environment
    process.standardInput = calls
    process.standardOutput = responses
    process.standardError = output
    try process.run()
    pipes = [calls, responses]
    state = Mutex(
      State(
        pipe: FramePipe(
          input: responses.fileHandleForReading.fileDescriptor, output: calls.fileHandleForWriting.fileDescriptor)))
  }

  deinit { terminate() }

  private func terminate() {
    if process.isRunning { kill(process.processIdentifier, SIGKILL) }
  }

  /// The child's environment. It inherits only the search paths, because the judge's environment contains the seeds.
  private static var environment: [String: String] {
    var environment = ProcessInfo.processInfo.environment.filter { ["PATH", "LD_LIBRARY_PATH"].contains($0.key) }
    environment["SWIFT_BACKTRACE"] = "enable=no"
    return environment
  }

  /// Creates a temporary file and unlinks it. Unlike a pipe, it never blocks the writer, so it needs no draining.
  private static func makeAnonymousFile() throws -> FileHandle {
    let url = FileManager.default.temporaryDirectory.appending(path: "submission-\(UUID().uuidString).txt")
    try Data().write(to: url)
    defer { try? FileManager.default.removeItem(at: url) }
    return try FileHandle(forUpdating: url)
  }

  /// The reason why the process failed; nil if it has not.
  package var failure: SubmissionFailure? { state.withLock(\.failure) }

  /// Sets the limits for subsequent calls, and restarts the clock.
  package func setLimits(_ limits: Limits) {
    state.withLock { state in
      state.limits = limits
      state.clock = ActivityClock()
    }
  }

  /// Records a failure, unless there is an earlier one, and kills the process.
  package func fail(_ failure: SubmissionFailure) {
    state.withLock { $0.failure = $0.failure ?? failure }
    terminate()
  }

  // MARK: Calls

  /// Sends a call, and returns the undecoded response. Returns nil if the process has failed.
  func call(_ call: some HostCall) -> [UInt8]? { exchange { call.encode(into: &$0) } }

  /// The holes that the process claims to have reached since the previous query. The names are not validated.
  func takeHoles() -> [String] {
    let list: HoleList? = exchange { _ in }.flatMap { decode($0) }
    return list?.names ?? []
  }

  private func exchange(_ fill: (inout [UInt8]) -> Void) -> [UInt8]? {
    let result = state.withLock { state -> Result<[UInt8], SubmissionFailure> in
      if let failure = state.failure { return .failure(failure) }
      var waitFailure: SubmissionFailure?
      let limits = state.limits
      var clock = state.clock
      defer { state.clock = clock }
      guard state.pipe.send(fill) else { return .failure(self.terminationFailure) }
      do throws(Undecodable) {
        let response = try state.pipe.receive {
          waitFailure = self.wait(within: limits, on: &clock)
          return waitFailure == nil
        }
        return response.map { .success(Array(copying: $0)) } ?? .failure(waitFailure ?? self.terminationFailure)
      } catch {
        return .failure(.malformedResponse(error))
      }
    }
    switch result {
    case .success(let response): return response
    case .failure(let failure):
      fail(failure)
      return nil
    }
  }

  /// Sends a call, and decodes the response. Returns nil if the process has failed or the response is malformed.
  func query<Value: WireValue>(_ call: some HostCall, for type: Value.Type = Value.self) -> Value? {
    self.call(call).flatMap { decode($0) }
  }

  /// Decodes an untrusted response. If it is malformed, fails the process and returns nil.
  func decode<Value: WireValue>(_ bytes: [UInt8]) -> Value? {
    do throws(Undecodable) {
      return try Value(decoding: bytes)
    } catch {
      fail(.malformedResponse(error))
      return nil
    }
  }

  /// Waits until the response pipe is readable. Returns a failure if the process exceeds a limit or exits first.
  private func wait(within limits: Limits, on clock: inout ActivityClock) -> SubmissionFailure? {
    var file = pollfd(fd: pipes[1].fileHandleForReading.fileDescriptor, events: Int16(POLLIN), revents: 0)
    let deadline = min(limits.run, clock.elapsed + limits.response)
    while true {
      let wait = max(.zero, clock.nextSample - .now)
      // `poll` returns 0 on timeout and -1 if a signal interrupts it. In both cases there is nothing to read yet.
      let isReadable = poll(&file, 1, Int32(wait / .milliseconds(1)) + 1) > 0
      if isReadable, wait > .zero { return nil }
      let status = ProcessStatus(of: process.processIdentifier)
      // A process that has responded sleeps until the next call.
      clock.sample([status], countsSleep: !isReadable)
      if clock.elapsed > deadline { return .timedOut }
      if status.residentBytes >> 20 > limits.mebibytes { return .memoryLimitExceeded(limits.mebibytes) }
      if isReadable { return nil }
      // A descendant may keep the pipe open, so an exit does not always produce end-of-file.
      if !process.isRunning { return terminationFailure }
    }
  }

  /// The failure of a process that has exited or closed a pipe. Waits up to a second for it to exit.
  private var terminationFailure: SubmissionFailure {
    var clock = ActivityClock()
    while process.isRunning {
      let status = ProcessStatus(of: process.processIdentifier)
      clock.sample([status])
      // A process without memory has exited, but on a busy machine Foundation takes a while to notice.
      guard clock.elapsed < .seconds(status.residentBytes == 0 ? 10 : 1) else { break }
      usleep(2_000)
    }
    guard !process.isRunning else { return .pipeClosed }
    return .terminated(signal: Self.terminationSignal(of: process), output: outputTail)
  }

  /// The signal that killed a process; nil if it exited normally. An exit code from 129 to 192 is interpreted as 128
  /// plus a signal number, which is how shells and the supervisor report a signal.
  private static func terminationSignal(of process: Process) -> Int32? {
    let status = process.terminationStatus
    if process.terminationReason == .uncaughtSignal { return status }
    return 129...192 ~= status ? status - 128 : nil
  }

  /// The last 64 KiB of the process's output, with any invalid UTF-8 replaced.
  private var outputTail: String {
    let size = (try? output.seekToEnd()) ?? 0
    try? output.seek(toOffset: size - min(size, 64 << 10))
    return String(decoding: (try? output.readToEnd()) ?? Data(), as: UTF8.self)
  }

  // MARK: Numbers of hosted values

  /// Allocates a number for a hosted value, reusing a released one if possible.
  func allocateNumber() -> Int {
    numbers.withLock { numbers in
      if let number = numbers.free.popLast() { return number }
      numbers.next += 1
      return numbers.next - 1
    }
  }

  /// Makes a number available for reuse.
  func release(_ number: Int) { numbers.withLock { $0.free.append(number) } }

  // MARK: Determinism checks

  /// Whether the next event will be replayed, so that the state before it must be kept. Each access counts one event.
  var isDueForReplay: Bool { probes.withLock { $0.isDue() } }

  /// Queues a call for replay, and replays the oldest one if the queue overflows.
  func scheduleReplay(_ probe: DeterminismProbe) {
    if let earlier = probes.withLock({ $0.enqueue(probe) }) { replay(earlier) }
  }

  /// Replays all queued calls, and resets the sampling for the next run.
  package func finishReplays() {
    let remaining = probes.withLock { probes in
      defer { probes = DeterminismProbeQueue() }
      return probes.pending
    }
    remaining.forEach(replay)
  }

  private func replay(_ probe: DeterminismProbe) {
    replay(probe.call, expecting: probe.response)
  }

  private func replay<Call: HostCall>(_ first: Call, expecting expected: [UInt8]) {
    let copy = RemoteHandle(in: self)
    guard let response = call(first.storingResult(as: copy.number)), response != expected else { return }
    fail(.nondeterministic(call: "\(first)", first: Call.summary(of: expected), second: Call.summary(of: response)))
  }
}
