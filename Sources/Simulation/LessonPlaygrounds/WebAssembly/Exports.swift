import Playground
import Simulator
import Vocabulary

// The functions that the web page calls. The build defines `LESSON_N` for each lesson that the module contains.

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
  func start<Server>(_ make: (Int, UInt64, Trace) -> Playground<Server>) {
    output = []
    let trace = Trace(Recording(servers: Int(servers)) { output += $0 }, servers: Int(servers))
    var playground = make(Int(servers), seed, trace)
    playground.ignoreConventions()
    executeCommand = { command, times in playground.execute(command, times: times) }
  }
  switch lesson {
  #if LESSON_1
    case 1: start(Playground<Lesson1Server>.ofLesson)
  #endif
  #if LESSON_2
    case 2: start(Playground<Lesson2Server>.ofLesson)
  #endif
  #if LESSON_3
    case 3: start(Playground<Lesson3Server>.ofLesson)
  #endif
  #if LESSON_4
    case 4: start(Playground<Lesson4Server>.ofLesson)
  #endif
  #if LESSON_5
    case 5: start(Playground<Lesson5Server>.ofLesson)
  #endif
  #if LESSON_6
    case 6: start(Playground<Lesson6Server>.ofLesson)
  #endif
  #if LESSON_7
    case 7: start(Playground<Lesson7Server>.ofLesson)
  #endif
  #if LESSON_8
    case 8: start(Playground<Lesson8Server>.ofLesson)
  #endif
  #if LESSON_9
    case 9: start(Playground<Lesson9Server>.ofLesson)
  #endif
  default: return false
  }
  return true
}

/// Returns the command buffer, which has room for 256 bytes.
@_cdecl("order")
public func order() -> UnsafeMutablePointer<UInt8> { input }

/// Executes the `length`-byte command in the buffer up to `times` times. Returns the number of executions.
@_cdecl("obey")
public func obey(length: Int32, times: Int32) -> Int32 {
  output.removeAll(keepingCapacity: true)
  guard (0...maxCommandBytes).contains(Int(length)) else { return 0 }
  let command = String(decoding: UnsafeBufferPointer(start: input, count: Int(length)), as: UTF8.self)
  return Int32(executeCommand?(command, Int(times)) ?? 0)
}

/// Returns the lines recorded by the last call to `begin` or `obey`.
@_cdecl("recorded")
public func recorded() -> UnsafePointer<UInt8>? { output.withUnsafeBufferPointer { $0.baseAddress } }

/// Returns the length of the recorded lines, in bytes.
@_cdecl("recorded_length")
public func recordedLength() -> Int32 { Int32(output.count) }
