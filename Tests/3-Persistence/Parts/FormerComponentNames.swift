// Former names of this suite's helpers, which students' own tests may still call.

import Persistence
import Vocabulary

@available(swift, deprecated: 7, renamed: "sampleRecords")
var sample: [Record] { sampleRecords }

@available(swift, deprecated: 7, renamed: "sampleState(after:)")
func state(after count: Int) -> PersistentState { sampleState(after: count) }

@available(swift, deprecated: 7, renamed: "journalBytes(_:)")
func journal(_ records: [Record]) throws -> [UInt8] { try journalBytes(records) }

@available(swift, deprecated: 7, renamed: "sampleFrameOffsets()")
func framePlaces() throws -> [Int] { try sampleFrameOffsets() }
