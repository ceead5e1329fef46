import Foundation

@testable import Cluster
@testable import FileDisk

extension NodeConfiguration {
  /// Makes the data folder behave like a file system of this size, whose writes fail once it is full.
  mutating func limitDisk(to capacity: Int) {
    let free: @Sendable () -> Int = { [folder] in
      let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
      return names.reduce(capacity) { free, name in
        var status = stat()
        return stat("\(folder)/\(name)", &status) == 0 ? free - Int(status.st_size) : free
      }
    }
    calls.space = { _ in DiskSpace(capacity: capacity, free: free()) }
    calls.write = { file, bytes, offset throws(SystemError) in
      guard try offset + bytes.count - SystemCalls.posix.size(file) <= free() else { throw SystemError(ENOSPC) }
      return try SystemCalls.posix.write(file, bytes, offset)
    }
  }
}
