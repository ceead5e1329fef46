import Foundation

/// What a thread of this process is doing. A thread that cannot be inspected appears to sleep.
package struct ThreadStatus: Sendable {
  package var processorTime = Duration.zero
  /// Whether it waits voluntarily, and not for a CPU or the disk.
  package var isSleeping = true
}

extension ThreadStatus {
  #if canImport(Darwin)
    /// The system's identifier of the calling thread.
    package static var currentID: Int { Int(pthread_mach_thread_np(pthread_self())) }

    package init(of id: Int) {
      var info = thread_basic_info()
      let capacity = MemoryLayout<thread_basic_info>.size / MemoryLayout<integer_t>.size
      var count = mach_msg_type_number_t(capacity)
      let result = withUnsafeMutablePointer(to: &info) {
        $0.withMemoryRebound(to: integer_t.self, capacity: capacity) {
          thread_info(thread_inspect_t(id), thread_flavor_t(THREAD_BASIC_INFO), $0, &count)
        }
      }
      guard result == KERN_SUCCESS else { return }
      for time in [info.user_time, info.system_time] {
        processorTime += .seconds(time.seconds) + .microseconds(time.microseconds)
      }
      isSleeping = info.run_state == TH_STATE_WAITING
    }
  #else
    /// The system's identifier of the calling thread. Swift cannot call `gettid`.
    package static var currentID: Int {
      let path = try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/thread-self")
      return path?.split(separator: "/").last.flatMap { Int($0) } ?? 0
    }

    package init(of id: Int) {
      // These start at field 3 of proc_pid_stat(5), the state. Fields 14 and 15 are the user and system time.
      let fields = ProcessStatus.fields(of: "/proc/self/task/\(id)/stat").split(separator: " ", maxSplits: 13)
      guard fields.count > 12, let user = Int(fields[11]), let system = Int(fields[12]) else { return }
      processorTime = .seconds(user + system) / sysconf(Int32(_SC_CLK_TCK))
      isSleeping = fields[0] == "S"
    }
  #endif
}
