import Playground
import Simulator
import Vocabulary

// The functions that the web page calls.

nonisolated(unsafe) private var executeCommand: ((_ command: String, _ times: Int) -> Int)?
/// The buffer into which the page writes a command.
nonisolated(unsafe) private let input = UnsafeMutablePointer<UInt8>.allocate(capacity: maxCommandBytes)
/// The lines recorded by the last call.
nonisolated(unsafe) private var output: [UInt8] = []
private let maxCommandBytes = 256

/// Starts a run of a lesson with servers S1 through S`servers`. Returns false if the count is out of range, or if the
/// module does not contain the lesson.
@_cdecl("begin")
public func begin(seed: UInt64, servers: Int32, lesson: Int32) -> Bool {
  guard ServerID.allowedNumbers.contains(Int(servers)) else { return false }
  return Starter(servers: Int(servers), seed: seed).visit(lesson: Int(lesson)) != nil
}

#if CHALLENGES
  /// Starts a run of the challenge whose `length`-byte name is in the command buffer, with or without its flaw. Returns
  /// false if the count is out of range, or if the module does not contain the flaw.
  @_cdecl("begin_challenge")
  public func beginChallenge(seed: UInt64, servers: Int32, length: Int32, isFaulty: Bool) -> Bool {
    guard ServerID.allowedNumbers.contains(Int(servers)), let flaw = text(length).flatMap(Flaw.named) else {
      return false
    }
    Starter(servers: Int(servers), seed: seed).start {
      flaw.playground(isFaulty: isFaulty, servers: $0, seed: $1, trace: $2)
    }
    return true
  }
#endif

private struct Starter: LessonVisitor {
  let servers: Int
  let seed: UInt64

  func visit<Server>(_ lesson: LessonPlayground<Server>) { start(lesson.make) }

  func start<Server>(_ make: (_ servers: Int, _ seed: UInt64, Trace) -> Playground<Server>) {
    output = []
    var playground = make(servers, seed, Trace(Recording(servers: servers) { output += $0 }, servers: servers))
    playground.ignoreConventions()
    executeCommand = { command, times in playground.execute(command, times: times) }
  }
}

/// Returns the command buffer, which has room for 256 bytes.
@_cdecl("order")
public func order() -> UnsafeMutablePointer<UInt8> { input }

/// Executes the `length`-byte command in the buffer up to `times` times. Returns the number of executions.
@_cdecl("obey")
public func obey(length: Int32, times: Int32) -> Int32 {
  output.removeAll(keepingCapacity: true)
  guard let command = text(length) else { return 0 }
  return Int32(executeCommand?(command, Int(times)) ?? 0)
}

/// Returns the start of the command buffer, or nil if the length is out of range.
private func text(_ length: Int32) -> String? {
  guard (0...maxCommandBytes).contains(Int(length)) else { return nil }
  return String(decoding: UnsafeBufferPointer(start: input, count: Int(length)), as: UTF8.self)
}

/// Returns the lines recorded by the last call to `begin` or `obey`.
@_cdecl("recorded")
public func recorded() -> UnsafePointer<UInt8>? { output.withUnsafeBufferPointer { $0.baseAddress } }

/// Returns the length of the recorded lines, in bytes.
@_cdecl("recorded_length")
public func recordedLength() -> Int32 { Int32(output.count) }
