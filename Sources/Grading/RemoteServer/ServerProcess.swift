import Bytes
import Foundation
import ServerHost
import Synchronization
import Wire

/// A process that holds servers whose code is not trusted. It is told events, and answers with effects.
///
/// Nothing that the process does can harm this one: it answers late or never, ends, or sends what makes no sense. Then
/// it is ended, and every further call fails for the same reason.
package final class ServerProcess: Sendable {
  /// What a process may use.
  package struct Limits: Sendable {
    /// When it must have answered, whatever it is asked for.
    package var end = ContinuousClock.now + .seconds(10)
    /// How long it may take for a single answer. An event is handled within a moment, however busy the machine is.
    package var answer = Duration.seconds(5)
    /// How much memory it may hold, in MiB.
    package var mebibytes = 4096

    package init() {}
  }

  private struct State {
    var pipe: FramePipe
    var limits = Limits()
    var failure: SubmissionFailure?
  }

  private let process = Process()
  /// What it prints, in a file without a name.
  private let output: FileHandle
  private let state: Mutex<State>
  /// The pipes stay open as long as this object does.
  private let pipes: [Pipe]
  /// Answers that are asked for once more, later.
  private let rehearsals = Mutex(Rehearsals())
  /// The numbers of servers that are free, and the first that was never used.
  private let numbers = Mutex<(free: [Int], next: Int)>(([], 0))

  /// Starts a program that holds servers of a kind.
  ///
  /// - Parameters:
  ///   - command: the program, by its absolute path, and its arguments. The kind follows them.
  package init(_ command: [String], holding kind: String) throws {
    signal(SIGPIPE, SIG_IGN)
    let (calls, answers) = (Pipe(), Pipe())
    output = try Self.unnamedFile()
    process.executableURL = URL(filePath: command[0])
    process.arguments = command.dropFirst() + [kind]
    process.environment = Self.environment
    process.standardInput = calls
    process.standardOutput = answers
    process.standardError = output
    try process.run()
    pipes = [calls, answers]
    state = Mutex(
      State(
        pipe: FramePipe(
          input: answers.fileHandleForReading.fileDescriptor, output: calls.fileHandleForWriting.fileDescriptor)))
  }

  deinit { end() }

  private func end() {
    if process.isRunning { kill(process.processIdentifier, SIGKILL) }
  }

  /// What the process learns of its surroundings: where its libraries are.
  private static var environment: [String: String] {
    var environment = ProcessInfo.processInfo.environment.filter { ["PATH", "LD_LIBRARY_PATH"].contains($0.key) }
    environment["SWIFT_BACKTRACE"] = "enable=no"
    return environment
  }

  private static func unnamedFile() throws -> FileHandle {
    let url = FileManager.default.temporaryDirectory.appending(path: "submission-\(UUID().uuidString).txt")
    try Data().write(to: url)
    defer { try? FileManager.default.removeItem(at: url) }
    return try FileHandle(forUpdating: url)
  }

  /// Why the process answers no more, or nil.
  package var failure: SubmissionFailure? { state.withLock(\.failure) }

  /// Sets what the process may use from now on.
  package func setLimits(_ limits: Limits) { state.withLock { $0.limits = limits } }

  /// Notes what is wrong with the servers, and ends the process.
  package func fail(_ failure: SubmissionFailure) {
    state.withLock { $0.failure = $0.failure ?? failure }
    end()
  }

  // MARK: Calls

  /// Asks for something, and returns the bytes of the answer. Nil if the process has failed.
  func call(_ call: some HostCall) -> [UInt8]? { exchange { call.encode(into: &$0) } }

  /// The holes that were reached since this was last asked.
  func takeHoles() -> [String] {
    let list: HoleList? = exchange { _ in }.flatMap { decode($0) }
    return list?.names ?? []
  }

  private func exchange(_ fill: (inout [UInt8]) -> Void) -> [UInt8]? {
    let failure = state.withLock { state -> Result<[UInt8], SubmissionFailure> in
      if let failure = state.failure { return .failure(failure) }
      var late: SubmissionFailure?
      let limits = state.limits
      guard state.pipe.send(fill) else { return .failure(self.ending) }
      do throws(Undecodable) {
        let answer = try state.pipe.receive {
          late = self.wait(within: limits)
          return late == nil
        }
        return answer.map { .success(Array($0)) } ?? .failure(late ?? self.ending)
      } catch {
        return .failure(.nonsense(error))
      }
    }
    switch failure {
    case .success(let answer): return answer
    case .failure(let failure):
      fail(failure)
      return nil
    }
  }

  /// Asks for something, and decodes the answer. Nil if the process has failed, or answers what makes no sense.
  func ask<Answer: WireValue>(_ call: some HostCall, for kind: Answer.Type = Answer.self) -> Answer? {
    self.call(call).flatMap { decode($0) }
  }

  /// An answer; nil if it makes no sense.
  func decode<Answer: WireValue>(_ bytes: [UInt8]) -> Answer? {
    do throws(Undecodable) {
      return try Answer(decoding: bytes)
    } catch {
      fail(.nonsense(error))
      return nil
    }
  }

  /// Waits until there is something to read.
  private func wait(within limits: Limits) -> SubmissionFailure? {
    var file = pollfd(fd: pipes[1].fileHandleForReading.fileDescriptor, events: Int16(POLLIN), revents: 0)
    let begin = ContinuousClock.now
    if limits.end < begin { return .endless }
    // A signal may end the wait, too, and then there is nothing to read yet.
    while poll(&file, 1, 50) < 1 {
      if min(limits.end, begin + limits.answer) < .now { return .endless }
      if residentMebibytes(of: process.processIdentifier) > limits.mebibytes { return .memory(limits.mebibytes) }
      // A process that it has started may still hold the pipe.
      if !process.isRunning { return ending }
    }
    return nil
  }

  /// How the process has ended by itself.
  private var ending: SubmissionFailure {
    for _ in 1...100 where process.isRunning { usleep(10_000) }
    guard !process.isRunning else { return .silent }
    return .ended(signal: Self.lastSignal(of: process), lastWords: lastWords)
  }

  /// The signal that ended a process; nil if it has ended in order. A supervisor adds 128 to it.
  private static func lastSignal(of process: Process) -> Int32? {
    let status = process.terminationStatus
    if process.terminationReason == .uncaughtSignal { return status }
    return 129...192 ~= status ? status - 128 : nil
  }

  /// The end of what the process has printed.
  private var lastWords: String {
    let end = (try? output.seekToEnd()) ?? 0
    try? output.seek(toOffset: end - min(end, 64 << 10))
    return String(decoding: (try? output.readToEnd()) ?? Data(), as: UTF8.self)
  }

  // MARK: Numbers of servers

  /// A number under which the process holds no server that is still needed.
  func takeNumber() -> Int {
    numbers.withLock { numbers in
      if let number = numbers.free.popLast() { return number }
      numbers.next += 1
      return numbers.next - 1
    }
  }

  /// The server under this number is not needed any more.
  func release(_ number: Int) { numbers.withLock { $0.free.append(number) } }

  // MARK: Rehearsals

  /// Whether the server is to be kept as it is before the event that comes now.
  var isDueForRehearsal: Bool { rehearsals.withLock { $0.isDue() } }

  /// Has a call answered once more later, and one of the earlier calls now.
  func rehearse(_ rehearsal: DeterminismProbe) {
    if let earlier = rehearsals.withLock({ $0.exchange(rehearsal) }) { repeatCall(earlier) }
  }

  /// Has all calls answered once more that are left, and begins to count anew.
  package func finishRehearsals() {
    let left = rehearsals.withLock { rehearsals in
      defer { rehearsals = Rehearsals() }
      return rehearsals.waiting
    }
    left.forEach(repeatCall)
  }

  private func repeatCall(_ rehearsal: DeterminismProbe) {
    repeatCall(rehearsal.call, answeredWith: rehearsal.answer)
  }

  private func repeatCall<Call: HostCall>(_ first: Call, answeredWith former: [UInt8]) {
    let copy = HeldValue(in: self)
    guard let answer = call(first.answered(as: copy.number)), answer != former else { return }
    fail(.changeable(call: "\(first)", first: Call.summary(of: former), second: Call.summary(of: answer)))
  }
}

/// The memory that a process holds, in MiB; zero where that is unknown.
private func residentMebibytes(of process: pid_t) -> Int {
  #if canImport(Darwin)
    var info = proc_taskinfo()
    let size = Int32(MemoryLayout<proc_taskinfo>.size)
    return proc_pidinfo(process, PROC_PIDTASKINFO, 0, &info, size) == size ? Int(info.pti_resident_size >> 20) : 0
  #else
    guard let data = FileManager.default.contents(atPath: "/proc/\(process)/statm") else { return 0 }
    let pages = String(decoding: data, as: UTF8.self).split(separator: " ").dropFirst().first.flatMap { Int($0) }
    return ((pages ?? 0) * Int(getpagesize())) >> 20
  #endif
}
