import Persistence
import Vocabulary

// A durable server compacts its log as the inner server does. The journal is rewritten then, with the snapshot, the
// term, the vote and the remaining entries: all of it replaces the old journal at once.

extension Durable: CompactedLog where Server: CompactedLog {}
