// The data that a recording has for the messages of a quorum journal.

import JournalProtocol
import Simulator
import Vocabulary

extension JournalRequest {
  var data: RecordData {
    switch self {
    case .lastPromise: RecordData("LastPromise", label: description)
    case .newEpoch(let epoch): RecordData("NewEpoch", [.number("epoch", epoch.number)], label: description)
    case .read: RecordData("Read", label: description)
    case .segment(let first, let operation, let epoch):
      operation.data(with: [.number("segment", first.number), .number("epoch", epoch.number)])
    }
  }
}

extension SegmentOperation {
  fileprivate func data(with common: [RecordData.Field]) -> RecordData {
    switch self {
    case .start: RecordData("Start", common, label: "Start")
    case .append(let edits, let index):
      RecordData(
        "Append", [.text("edits", edits.inWords), .number("index", index.number)] + common,
        label: "Append \(edits.inWords)")
    case .finalize(let end): RecordData("Finalize", common + [.number("end", end.number)], label: "Finalize")
    case .prepare: RecordData("Prepare", common, label: "Prepare")
    case .accept(let edits):
      RecordData("Accept", [.text("edits", edits.inWords)] + common, label: "Accept \(edits.inWords)")
    }
  }
}

extension JournalReply {
  var data: RecordData {
    switch self {
    case .prepared(let copy?):
      RecordData(
        "Response", [.text("edits", copy.edits.inWords), .number("epoch", copy.epoch.number)], label: copy.edits.inWords
      )
    case .promise(let epoch), .fenced(let epoch):
      RecordData("Response", [.number("epoch", epoch.number)], isRefusal: isRefusal)
    default: RecordData("Response", isRefusal: isRefusal)
    }
  }
}
