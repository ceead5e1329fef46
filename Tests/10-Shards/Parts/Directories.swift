import Checkers
import LabSuite
import ShardProtocol
import Shards
import Testing
import Vocabulary

/// Component tests for the directory. Begin makes the next map pending, and Finish makes it current. The rule `.oneMap`
/// allows only one map per version.
///
/// A map's `owners` have one digit per shard, the number of its group.
@Suite("Directories")
struct Directories {
  private let firstMap = shardMap(version: 1, owners: "111111111111")
  private let secondMap = shardMap(version: 2, owners: "111111222222")

  private func expectMaps(
    of directory: Directory, _ current: ShardMap, _ pending: ShardMap?, after request: String,
    _ check: Check = .safety(.oneMap)
  ) throws {
    let expected = DirectoryMaps(current: current, pending: pending)
    try require(
      directory.maps == expected, check,
      """
      After \(request), expected "\(describe(.maps(expected)))", with the maps that were accepted first, but got \
      "\(describe(.maps(directory.maps)))".
      """ + ShardReply.maps(directory.maps).hiddenDifference(from: .maps(expected)))
  }

  @Test("Only the next version can begin, and a repeated request learns that it has", .graded("lesson 10"))
  func begin() {
    lab.inspect {
      var directory = Directory()
      let skippingReply = directory.begin(secondMap, as: callID(1, 1))
      try expectMaps(of: directory, ShardMap(), nil, after: "a Begin that skips a version", .convention(.oneMap))
      try expect(skippingReply, .conflict, "a Begin that skips a version")

      try expect(directory.begin(firstMap, as: callID(1, 1)), .version(1), "a Begin whose call has had a conflict")
      try expectMaps(of: directory, ShardMap(), firstMap, after: "the first Begin", .progress(.oneMap))

      for rival in [shardMap(version: 1, owners: "222222222222"), secondMap] {
        let reply = directory.begin(rival, as: callID(2, 1))
        try expectMaps(of: directory, ShardMap(), firstMap, after: "a rival's Begin")
        try expect(reply, .conflict, "a rival's Begin")
      }
      try expect(directory.begin(firstMap, as: callID(1, 1)), .version(1), "a repeated Begin", .safety(.exactlyOnce))
    }
  }

  /// Begins the next map, with a new call of caller 1.
  private func makePending(_ map: ShardMap, in directory: inout Directory) {
    let expected = DirectoryMaps(current: directory.maps.current, pending: map)
    _ = directory.begin(map, as: callID(1, map.version))
    checkSetup(
      directory.maps == expected,
      """
      Expected "\(describe(.maps(expected)))" after `begin` with map \(map.version), but got \
      "\(describe(.maps(directory.maps)))".
      """)
  }

  @Test("Finish makes only its own version current, and can be repeated", .graded("lesson 10"))
  func finish() {
    lab.inspect {
      var directory = Directory()
      makePending(firstMap, in: &directory)
      try expect(directory.finish(version: 2), .rejected, "a Finish of a future map")
      try expect(directory.finish(version: 1), .ok, "the first Finish")
      try expectMaps(of: directory, firstMap, nil, after: "the first Finish", .progress(.oneMap))

      makePending(secondMap, in: &directory)
      let repeatedReply = directory.finish(version: 1)
      try expectMaps(of: directory, firstMap, secondMap, after: "a repeated Finish of map 1")
      try expect(repeatedReply, .ok, "a repeated Finish")
    }
  }
}
