import Playground
import Simulator
import Vocabulary

// What a page calls. The module has the servers of one lesson, so `ofLesson` can mean no others.

nonisolated(unsafe) private var executeCommand: ((_ order: String, _ times: Int) -> Int)?
/// Where the page writes its orders.
nonisolated(unsafe) private let input = UnsafeMutablePointer<UInt8>.allocate(capacity: maxCommandBytes)
/// What was recorded since the last call.
nonisolated(unsafe) private var output: [UInt8] = []
private let maxCommandBytes = 256

/// Begins a run with servers S1 to S`servers`. False, and nothing changes, if there cannot be this many.
@_cdecl("begin")
public func begin(seed: UInt64, servers: Int32) -> Bool {
  guard ServerID.allowedNumbers.contains(Int(servers)) else { return false }
  output = []
  let trace = Trace(Recording(servers: Int(servers)) { output += $0 }, servers: Int(servers))
  var playground = Playground.ofLesson(servers: Int(servers), seed: seed, trace: trace)
  executeCommand = { order, times in playground.execute(order, times: times) }
  return true
}

/// Where an order is to be written, in at most 256 bytes.
@_cdecl("order")
public func order() -> UnsafeMutablePointer<UInt8> { input }

/// Carries out the order of this length, as often as it is asked for. Returns how often it could be carried out.
@_cdecl("obey")
public func obey(length: Int32, times: Int32) -> Int32 {
  output.removeAll(keepingCapacity: true)
  guard (0...maxCommandBytes).contains(Int(length)) else { return 0 }
  let order = String(decoding: UnsafeBufferPointer(start: input, count: Int(length)), as: UTF8.self)
  return Int32(executeCommand?(order, Int(times)) ?? 0)
}

/// The lines that were recorded since the run began, or by the last order.
@_cdecl("recorded")
public func recorded() -> UnsafePointer<UInt8>? { output.withUnsafeBufferPointer { $0.baseAddress } }

/// How many bytes they have.
@_cdecl("recorded_length")
public func recordedLength() -> Int32 { Int32(output.count) }
