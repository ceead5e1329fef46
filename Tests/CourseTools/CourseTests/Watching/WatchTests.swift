import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Watching for saves", .deadline)
struct WatchTests {
  /// A fake folder that goes through these states, one per polling interval, and stays in the last one.
  private final class ScriptedFolder {
    private let states: [FolderState]
    private var step = 0

    init(_ states: [FolderState]) { self.states = states }

    var currentState: FolderState { states[min(step, states.count - 1)] }

    /// Moves to the next state. Returns false after the last one, which stops the watcher.
    func advance() -> Bool {
      step += 1
      return step <= states.count
    }
  }

  /// A folder's state with files of these sizes.
  private func state(_ sizes: [String: Int]) -> FolderState {
    FolderState(files: sizes.mapValues { FolderState.Stamp(size: $0, modified: .distantPast) })
  }

  private func makeWatcher(_ folder: ScriptedFolder) -> FolderWatcher {
    FolderWatcher(takeSnapshot: { folder.currentState }, wait: { folder.advance() })
  }

  @Test("saving, creating or deleting a file counts as a change")
  func detectsChanges() {
    let original = state(["A": 1, "B": 1, "C": 1])
    #expect(state(["A": 2, "B": 1, "D": 1]).changes(since: original) == ["A", "C", "D"])
    #expect(original.changes(since: original) == [])
    let stamp = FolderState.Stamp(size: 1, modified: .distantFuture)
    #expect(FolderState(files: ["A": stamp]).changes(since: state(["A": 1])) == ["A"])
  }

  @Test("the watcher waits for a save, and stops on request")
  func waits() {
    let old = state(["A": 1])
    let new = state(["A": 2])
    var watcher = makeWatcher(ScriptedFolder([old, old, old, new, new]))
    #expect(watcher.nextChanges() == ["A"])
    #expect(watcher.nextChanges() == nil)
  }

  @Test("saves in quick succession are reported together")
  func batchesSaves() {
    let fileSizes = [
      ["A": 1, "B": 1, "C": 1], ["A": 2, "B": 1, "C": 1], ["A": 2, "B": 2, "C": 1], ["A": 2, "B": 2, "C": 2],
    ]
    let states = (fileSizes + fileSizes.suffix(1)).map(state)
    var watcher = makeWatcher(ScriptedFolder(states))
    #expect(watcher.nextChanges() == ["A", "B", "C"])
  }

  @Test("a file that an editor removes briefly while saving is handled")
  func waitsForRenaming() {
    let states = [["A": 1], [:], ["A": 2], ["A": 2]].map(state)
    var watcher = makeWatcher(ScriptedFolder(states))
    #expect(watcher.nextChanges() == ["A"])
    let unchangedStates = [["A": 1], [:], ["A": 1], ["A": 1]].map(state)
    var otherWatcher = makeWatcher(ScriptedFolder(unchangedStates))
    #expect(otherWatcher.nextChanges() == nil)
  }

  @Test("a save during the tests is not missed")
  func saveDuringTests() {
    let folder = ScriptedFolder([state(["A": 1]), state(["A": 2]), state(["A": 2])])
    var watcher = makeWatcher(folder)
    // The tests run meanwhile.
    #expect(folder.advance())
    #expect(watcher.nextChanges() == ["A"])
  }

  @Test("only the Swift files of the selected lessons are watched")
  func watchedFiles() throws {
    let files = [
      "Labs/1-LeaderElection/A.swift", "Labs/1-LeaderElection/README.md", "Labs/2-LogReplication/B.swift",
      "Labs/3-Persistence/C.swift",
    ]
    try withCheckout(of: files) { checkout in
      let lessons = Array(Lesson.all.prefix(2))
      let original = checkout.labState(of: lessons)
      #expect(original.files.keys.sorted() == [files[0], files[2]])
      try checkout.write("x", to: files[2])
      try checkout.write("x", to: files[3])
      #expect(checkout.labState(of: lessons).changes(since: original) == [files[2]])
    }
  }
}
