import FileDisk
import Foundation
import Simulator
import Synchronization
import TestTraits
import Testing
import Vocabulary

/// Kills a writing process at each system call in turn, and checks that every acknowledged record is on disk.
@Suite("Killing a process while it writes", .deadline)
struct KillTests {
  /// The record with this number: a length byte, followed by random bytes that distinguish it from other records.
  static func record(_ number: Int) -> [UInt8] {
    var random = Random(seed: UInt64(number))
    let length = 16 + Int(random.below(185))
    return [UInt8(length)] + (1..<length).map { _ in UInt8(random.below(256)) }
  }

  /// Writes and syncs records, and acknowledges each by appending one byte to `acknowledgments`. After every third
  /// record, it rewrites the file under a temporary name and renames it.
  static func write(in folder: String, calls: SystemCalls, acknowledgingIn acknowledgments: FileHandle) throws {
    var disk = try FileDisk(folder: folder, calls: calls)
    var contents: [UInt8] = []
    for number in 1...100 {
      let bytes = record(number)
      try disk.perform(.bytes(bytes, of: "records", at: contents.count))
      try disk.sync()
      contents += bytes
      if number % 3 == 0 {
        try disk.perform(.bytes(contents, of: "new", at: 0))
        try disk.sync()
        try disk.perform(.rename("new", to: "records"))
        try disk.sync()
      }
      try acknowledgments.write(contentsOf: [0x2E])
    }
  }

  /// Real system calls, except that the process kills itself just before the call with this number.
  static func calls(killedAt fatalCall: Int) -> SystemCalls {
    let callCount = Atomic(0)
    let countCall: @Sendable () -> Void = {
      if callCount.add(1, ordering: .relaxed).newValue == fatalCall { raise(SIGKILL) }
    }
    var calls = SystemCalls.posix
    calls.write = { file, bytes, offset throws(SystemError) in
      countCall()
      // Half of the bytes at a time, so that a record can be torn.
      return try SystemCalls.posix.write(file, bytes.count > 100 ? bytes.prefix(bytes.count / 2) : bytes, offset)
    }
    calls.sync = { file throws(SystemError) in
      countCall()
      try SystemCalls.posix.sync(file)
    }
    calls.rename = { name, other, folder throws(SystemError) in
      countCall()
      try SystemCalls.posix.rename(name, other, folder)
    }
    return calls
  }

  /// The folder that a test process shares with its children. Swift 6.2's exit tests cannot capture values.
  static func folder(of process: pid_t) -> String {
    FileManager.default.temporaryDirectory.appending(path: "raftlabs-kill-\(process)").path
  }

  /// Kills one process at a system call, and returns how many records it had acknowledged.
  private func kill(atCall fatalCall: Int) async throws -> Int {
    let folder = Self.folder(of: getpid())
    defer { try? FileManager.default.removeItem(atPath: folder) }
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
    let acknowledgmentsPath = folder + "/acknowledged"
    try Data().write(to: URL(filePath: acknowledgmentsPath))
    try Data("\(fatalCall)".utf8).write(to: URL(filePath: folder + "/limit"))

    await #expect(processExitsWith: .signal(SIGKILL)) {
      let folder = KillTests.folder(of: getppid())
      let fatalCall = try #require(Int(try String(contentsOfFile: folder + "/limit", encoding: .utf8)))
      let acknowledgments = try #require(FileHandle(forWritingAtPath: folder + "/acknowledged"))
      try KillTests.write(
        in: folder + "/disk", calls: KillTests.calls(killedAt: fatalCall), acknowledgingIn: acknowledgments)
    }

    let count = try Data(contentsOf: URL(filePath: acknowledgmentsPath)).count
    guard FileManager.default.fileExists(atPath: folder + "/disk") else { return count }
    let storedBytes = try FileDisk(folder: folder + "/disk").files()["records"] ?? []
    let expected = (0..<count).flatMap { Self.record($0 + 1) }
    #expect(
      storedBytes.starts(with: expected),
      "Expected \(count) acknowledged records, but the \(storedBytes.count) bytes on disk do not contain them.")
    let withPendingRecords = expected + Self.record(count + 1) + Self.record(count + 2)
    #expect(
      withPendingRecords.starts(with: storedBytes), "Expected only in-progress writes after the acknowledged records.")
    return count
  }

  @Test("all acknowledged records survive, no matter when the process is killed", .exitTest)
  func killed() async throws {
    // Kill at each call in turn, until the record after the first rewrite is acknowledged.
    var fatalCall = 1
    while try await kill(atCall: fatalCall) < 4 {
      fatalCall += 1
      try #require(fatalCall < 100, "Expected four acknowledged records within 100 system calls.")
    }
    #expect(fatalCall > 12, "Expected four records and a rewrite to take more than 12 system calls.")
  }
}
