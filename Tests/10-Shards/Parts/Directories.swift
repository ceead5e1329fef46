import Checkers
import LabSuite
import ShardProtocol
import Shards
import Testing
import Vocabulary

/// Component tests for the directory.
@Suite("Directories")
struct Directories {
  private let first = map(1, "111111111111")
  private let second = map(2, "111111222222")

  private func expectMaps(
    of directory: Directory, _ current: ShardMap, _ pending: ShardMap?, after request: String,
    _ check: Check = .safety(.oneMap)
  ) throws {
    let expected = DirectoryMaps(current: current, pending: pending)
    try require(
      directory.maps == expected, check,
      """
      After \(request), expected "\(words.describe(.maps(expected)))", with the maps that were accepted first, but got \
      "\(words.describe(.maps(directory.maps)))".
      """ + ShardReply.maps(directory.maps).hiddenDifference(from: .maps(expected)))
  }

  @Test("Only the next version can begin, and a repeated request learns that it has", .graded("lesson 10"))
  func begin() {
    lab.inspect {
      var directory = Directory()
      let early = directory.begin(second, as: call(1, 1))
      try expectMaps(of: directory, ShardMap(), nil, after: "a Begin that skips a version", .convention(.oneMap))
      try expect(early, .conflict, "a Begin that skips a version")
      try expect(directory.begin(first, as: call(1, 1)), .version(1), "a Begin whose call has had a conflict")
      try expectMaps(of: directory, ShardMap(), first, after: "the first Begin", .progress(.oneMap))
      for rival in [map(1, "222222222222"), second] {
        let reply = directory.begin(rival, as: call(2, 1))
        try expectMaps(of: directory, ShardMap(), first, after: "a rival's Begin")
        try expect(reply, .conflict, "a rival's Begin")
      }
      try expect(directory.begin(first, as: call(1, 1)), .version(1), "a repeated Begin", .safety(.exactlyOnce))
    }
  }

  /// Begins the next map, with a new call of caller 1.
  private func makePending(_ map: ShardMap, in directory: inout Directory) {
    let expected = DirectoryMaps(current: directory.maps.current, pending: map)
    _ = directory.begin(map, as: call(1, map.version))
    checkSetup(
      directory.maps == expected,
      """
      Expected "\(words.describe(.maps(expected)))" after `begin` with map \(map.version), but got \
      "\(words.describe(.maps(directory.maps)))".
      """)
  }

  @Test("Finish makes only its own version current, and can be repeated", .graded("lesson 10"))
  func finish() {
    lab.inspect {
      var directory = Directory()
      makePending(first, in: &directory)
      try expect(directory.finish(version: 2), .rejected, "a Finish of a future map")
      try expect(directory.finish(version: 1), .ok, "the first Finish")
      try expectMaps(of: directory, first, nil, after: "the first Finish", .progress(.oneMap))
      makePending(second, in: &directory)
      let late = directory.finish(version: 1)
      try expectMaps(of: directory, first, second, after: "a repeated Finish of map 1")
      try expect(late, .ok, "a repeated Finish")
    }
  }
}
