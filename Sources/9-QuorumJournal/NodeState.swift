import JournalProtocol
import Vocabulary

/// The state of a journal node, and the rules by which it answers requests. In Paxos, this is the acceptor.
///
/// A node keeps at most one copy of each segment. It may lack some segments entirely, because it is never repaired: a
/// node that falls behind simply rejoins at the next segment.
///
/// An operation concerns only the segment that it names, whichever other segments the node has or lacks. It leaves the
/// copy unchanged if the reply is `outOfSync`, and a finalized copy never changes at all, not even its epoch.
///
/// Every rule changes the state by calling `record`. Any request may be lost, delayed or duplicated.
struct NodeState: Hashable, Sendable {
  /// A change to the state. After a crash, each change has either happened completely or not at all.
  enum Change: Hashable, Sendable {
    /// Raises the promise.
    case promise(Epoch)
    /// Stores a copy, replacing any other copy of the same segment.
    case store(Segment)
    /// Adds edits to the end of the copy with this first index.
    case extend(Index, with: [Edit])
    /// Marks the copy with this first index as finalized.
    case finalize(Index)
  }

  /// The highest epoch that the node has granted or admitted. It corresponds to Raft's `currentTerm`.
  private(set) var promise = Epoch.zero
  /// The node's copies, in ascending order of their first indexes.
  private(set) var segments: [Segment] = []
  /// The changes that are not on disk yet.
  private var unsaved: [Change] = []

  // MARK: Fencing

  /// Answers `newEpoch`. See "Fencing" in the handout.
  ///
  /// An epoch must never have two writers, and a promise is never taken back. Within those limits, the node grants the
  /// epoch, which becomes its promise. `granted` names the last segment of which the node has any edits, finalized or
  /// not. A refusal is `fenced`, with the node's promise.
  mutating func grant(_ epoch: Epoch) -> JournalReply {
    // hole 9.1: return .outOfSync
    // This is Raft's vote, but the node does not remember who asked. It cannot tell a duplicate from a rival's request,
    // so it refuses an epoch that equals its promise.
    guard epoch > promise else { return .fenced(by: promise) }
    record(.promise(epoch))
    // An empty copy has nothing to recover, and must not hide the segment before it.
    return .granted(lastSegment: segments.last { !$0.edits.isEmpty }?.first)
    // end of hole 9.1
  }

  /// Returns whether the node may execute an operation from this epoch. `JournalNode` asks before each of the
  /// operations below. See "Fencing" in the handout.
  ///
  /// Once the node has granted an epoch or admitted an operation from it, all older writers are fenced, even after a
  /// crash. No other writer is refused.
  mutating func admit(_ epoch: Epoch) -> Bool {
    // hole 9.2: return false
    // An equal epoch is the normal case: the request is from the current writer.
    guard epoch >= promise else { return false }
    // A writer uses an epoch only after a majority has granted it, so this node has merely missed the `newEpoch`. It
    // makes the promise now. Otherwise an older writer could replace what the newer one is about to store.
    if epoch > promise { record(.promise(epoch)) }
    return true
    // end of hole 9.2
  }

  // MARK: Writing

  /// Answers `start`. See "Segments" in the handout.
  ///
  /// After `done`, the node's copy belongs to this epoch, and nothing remains of what earlier writers stored in it. A
  /// new copy is open. Whatever this epoch's writer has already stored stays as it is. There is one exception: a
  /// finalized copy, even this writer's own, makes the node `outOfSync`.
  mutating func start(_ first: Index, in epoch: Epoch) -> JournalReply {
    // hole 9.3: return .outOfSync
    let old = copy(of: first)
    guard old?.isFinalized != true else { return .outOfSync }
    // A copy from this epoch means that the request is a duplicate, and batches may have followed the original. A copy
    // from an older epoch can go, even an accepted one: the writer has found no edits of this segment on a majority, so
    // none was acknowledged, and no proposal was chosen.
    if old?.epoch != epoch { record(.store(Segment(first: first, epoch: epoch, state: .open))) }
    return .done
    // end of hole 9.3
  }

  /// Answers `append` for a batch whose first edit has the index `index`. See "Segments" in the handout.
  ///
  /// The writer counts `done` toward a majority. It means that the node durably holds all of this writer's edits from
  /// `first` through the end of the batch, each at its index. Only an open copy that the writer has started on this
  /// node counts. The node replies `done` whenever it can, and `outOfSync` otherwise.
  ///
  /// A writer's batches do not overlap, and it never sends two different batches for the same index.
  mutating func append(_ edits: [Edit], at index: Index, to first: Index, in epoch: Epoch) -> JournalReply {
    // hole 9.4: return .outOfSync
    // This is the consistency check of AppendEntries. With the same epoch and no gap, everything before the batch is
    // from the same writer, so two open copies from one epoch differ only in length.
    guard let copy = copy(of: first), copy.state == .open, copy.epoch == epoch, index <= copy.end else {
      return .outOfSync
    }
    // A batch that begins before the end is a duplicate. The batch is one change, so a crash cannot leave a part of it,
    // which would make the node take the whole batch for stored.
    if index == copy.end { record(.extend(first, with: edits)) }
    return .done
    // end of hole 9.4
  }

  /// Answers `finalize` for a segment whose last edit comes just before `end`. See "Segments" and "Recovery" in the
  /// handout.
  ///
  /// `done` means that the node's copy is finalized, and has exactly the edits that the writer appended or proposed.
  /// The node replies `done` whenever it can be sure of that, and `outOfSync` otherwise. An empty copy is never
  /// finalized. Several writers in turn may finalize the same segment, and each of them needs a majority.
  mutating func finalize(_ first: Index, before end: Index, in epoch: Epoch) -> JournalReply {
    // hole 9.5: return .outOfSync
    guard let copy = copy(of: first), !copy.edits.isEmpty, copy.end == end else { return .outOfSync }
    // All finalized copies are equal, so this one is right, whichever writer finalized it.
    if copy.isFinalized { return .done }
    // The request does not carry the edits, and the length does not identify them: a node that missed this writer's
    // `start` or `accept` may have as many edits from an older writer. The epoch and the length together do.
    guard copy.epoch == epoch else { return .outOfSync }
    record(.finalize(first))
    return .done
    // end of hole 9.5
  }

  // MARK: Recovery

  /// Answers `prepare`, which is phase 1 of Paxos. See "Recovery" in the handout.
  ///
  /// The reply is always `prepared`. The writer must learn everything that the node has of this segment, but must not
  /// be offered an empty copy, which it could never finalize.
  func prepare(_ first: Index) -> JournalReply {
    // hole 9.6: return .outOfSync
    // `admit` has already fenced the older writers, so they cannot change the copy after this reply. An empty copy
    // counts as none.
    guard let copy = copy(of: first), !copy.edits.isEmpty else { return .prepared(nil) }
    return .prepared(copy)
    // end of hole 9.6
  }

  /// Answers `accept`, which is phase 2 of Paxos. See "Recovery" in the handout.
  ///
  /// Afterward the node's copy is this epoch's proposal, unless it was already finalized. The reply is `done` in both
  /// cases. A crash at any point leaves either the old copy or the new one.
  mutating func accept(_ edits: [Edit], as first: Index, in epoch: Epoch) -> JournalReply {
    // hole 9.7: return .outOfSync
    // Once a copy is finalized, every recovery chooses its edits, so the proposal can only be the same.
    guard copy(of: first)?.isFinalized != true else { return .done }
    // Even if the edits stay the same, the copy needs the new epoch, by which the next recovery ranks it. Both are one
    // change. If a crash separated them, that recovery could choose edits that were never proposed in this epoch.
    record(.store(Segment(first: first, epoch: epoch, state: .accepted, edits: edits)))
    return .done
    // end of hole 9.7
  }

  // MARK: Changes

  /// Returns the node's copy of the segment with this first index, if it has one.
  func copy(of first: Index) -> Segment? { segments.last { $0.first == first } }

  /// Makes a change. `JournalNode` saves it before it sends the reply.
  private mutating func record(_ change: Change) {
    apply(change)
    unsaved.append(change)
  }

  /// Makes a change without saving it, which is how a node replays its disk.
  mutating func apply(_ change: Change) {
    switch change {
    case .promise(let epoch): promise = epoch
    case .store(let copy):
      segments.removeAll { $0.first == copy.first }
      segments.insert(copy, at: segments.count { $0.first < copy.first })
    case .extend(let first, let edits): modify(first) { $0.edits += edits }
    case .finalize(let first): modify(first) { $0.state = .finalized }
    }
  }

  private mutating func modify(_ first: Index, _ change: (inout Segment) -> Void) {
    guard let i = segments.lastIndex(where: { $0.first == first }) else {
      preconditionFailure("the node has no copy of segment \(first)")
    }
    change(&segments[i])
  }

  /// Returns the changes since the last call.
  mutating func takeChanges() -> [Change] {
    defer { unsaved = [] }
    return unsaved
  }
}
