import Console
import Course
import Foundation
import Synchronization

/// Which test noticed each edit when it was played last. That test is run first the next time; the verdict is about
/// what it does then. An edit that is new begins with the tests that noticed others in the same file.
final class KillingTestCache: Sendable {
  private struct State {
    var known: [String: String] = [:]
    /// The tests that noticed something in a file, the last one first.
    var recent: [String: [String]] = [:]
  }

  private let checkout: Checkout
  private let path: String
  private let state: Mutex<State>

  /// Reads what is remembered of the edits of one kind; nothing if there is no file, or none that can be read.
  init(of kind: String, in lesson: Lesson, of checkout: Checkout) {
    self.checkout = checkout
    path = ".build/lab/zoo/\(kind)-\(lesson.number).json"
    let text = checkout.exists(path) ? try? checkout.text(of: path) : nil
    let known = text.flatMap { try? JSONDecoder().decode([String: String].self, from: Data($0.utf8)) }
    state = Mutex(State(known: known ?? [:]))
  }

  /// The tests that are likely to notice an edit of a file.
  func likely(for edit: String, in file: String) -> [String] {
    state.withLock { state in state.known[edit].map { [$0] } ?? state.recent[file] ?? [] }
  }

  /// Remembers the test that noticed an edit; nil if none did.
  func note(_ test: String?, for edit: String, in file: String) {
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
