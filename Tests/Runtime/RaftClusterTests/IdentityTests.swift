import Cluster
import Foundation
import TestTraits
import Testing

@testable import RaftCluster

@Suite("The identity of a typed service", .deadline)
struct IdentityTests {
  @Test("a client that has only written does not read from a restored cluster, but a new client does")
  func restored() async throws {
    try await TestService.withServers(1) { service in
      try await service.start(1)
      let client = try service.client()
      try await client.append("a")
      try await service.stop(1)
      let folder = try service.configuration(1).folder
      var files: [String: [UInt8]] = [:]
      for name in ["owner", "journal"] { files[name] = Array(try Data(contentsOf: URL(filePath: "\(folder)/\(name)"))) }
      // Read the backup with all checks, some of which `trusting` would skip.
      let backup = try Backup(files, in: folder, trusting: false)
      #expect(backup.services == [.typed])
      try FileManager.default.removeItem(atPath: folder)
      try backup.restore(to: folder, as: 1, of: "test")
      try await service.start(1, as: NewerTextList.self)
      let error = await #expect(throws: RaftError.self) { try await client.texts }
      #expect(error?.description.contains("S1 belongs to another cluster") == true)
      #expect(try await service.client().texts == ["a"])
    }
  }
}
