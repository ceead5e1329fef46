import Console
import Course
import Foundation
import Synchronization

/// Remembers which test last caught each edit, so that it can run first the next time. The cache affects only the order
/// of the tests, never a verdict. A new edit starts with the tests that caught other edits in the same file.
final class KillingTestCache: Sendable {
  private struct State {
    var known: [String: String] = [:]
    /// The tests that caught edits in each file, most recent first.
    var recent: [String: [String]] = [:]
  }

  private let checkout: Checkout
  private let path: String
  private let state: Mutex<State>

  /// Loads the cache for one kind of edit. It starts empty if the file is missing or invalid.
  init(of kind: String, in lesson: Lesson, of checkout: Checkout) {
    self.checkout = checkout
    path = ".build/lab/zoo/\(kind)-\(lesson.number).json"
    let text = checkout.exists(path) ? try? checkout.text(of: path) : nil
    let known = text.flatMap { try? JSONDecoder().decode([String: String].self, from: Data($0.utf8)) }
    state = Mutex(State(known: known ?? [:]))
  }

  /// The tests that are most likely to catch an edit.
  func likelyTests(for edit: String, in file: String) -> [String] {
    state.withLock { state in state.known[edit].map { [$0] } ?? state.recent[file] ?? [] }
  }

  /// Records the test that caught an edit, or nil if none did.
  func record(_ test: String?, for edit: String, in file: String) {
    state.withLock { state in
      state.known[edit] = test
      guard let test else { return }
      state.recent[file] = Array(([test] + (state.recent[file] ?? []).filter { $0 != test }).prefix(5))
    }
  }

  func save() throws {
    try checkout.write(try state.withLock { try $0.known.json() } + "\n", to: path)
  }
}
