import Persistence
import Vocabulary

// A durable server supports compaction if its inner server does. Compaction rewrites the journal, so the snapshot,
// term, vote and remaining entries replace the old contents atomically.

extension Durable: CompactedLog where Server: CompactedLog {}
