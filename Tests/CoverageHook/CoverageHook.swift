// The CoverageHook module gives LabSuite access to LLVM's profiling runtime. It is linked only when `lab` instruments a
// lesson. LabSuite looks up its functions by name, so the same build of LabSuite works with and without it.

@_silgen_name("__llvm_profile_begin_counters")
func firstCounter() -> UnsafeMutablePointer<UInt64>

@_silgen_name("__llvm_profile_end_counters")
func endOfCounters() -> UnsafeMutablePointer<UInt64>

@_silgen_name("__llvm_profile_get_size_for_buffer")
func profileSize() -> UInt64

@_silgen_name("__llvm_profile_write_buffer")
func writeProfile(to buffer: UnsafeMutableRawPointer) -> Int32

/// Defining this symbol keeps the runtime from writing a profile to the current folder when the process exits.
@_cdecl("__llvm_profile_runtime")
public func suppressAutomaticProfile() {}

/// Returns the address of the code coverage counters, and stores their number in `count`.
@_cdecl("raftlabs_counters")
public func counters(_ count: UnsafeMutablePointer<Int>) -> UnsafeMutablePointer<UInt64> {
  count.pointee = endOfCounters() - firstCounter()
  return firstCounter()
}

/// Writes a profile to `buffer` unless that is nil. Returns the profile's size in bytes, or 0 if writing failed.
@_cdecl("raftlabs_profile")
public func profile(_ buffer: UnsafeMutableRawPointer?) -> Int {
  buffer.map(writeProfile) ?? 0 == 0 ? Int(profileSize()) : 0
}
